"""Orca loads this file from its data folder. It replaces the voice with one that prints a line of JSON for each call."""

import json

from orca import settings, speechserver


def report(**what):
    print(json.dumps(what), flush=True)


class SpeechServer(speechserver.SpeechServer):
    @staticmethod
    def getSpeechServer(info=None):
        return SpeechServer()

    def speak(self, text=None, acss=None, interrupt=True):
        report(words=text or "")

    def speakCharacter(self, character, acss=None):
        report(words=character)

    def sayAll(self, utteranceIterator, progressCallback):
        for context, _voice in utteranceIterator:
            report(words=context.utterance)

    def stop(self):
        report(isStop=True)


settings.speechServerFactory = __name__
settings.enableKeyEcho = False
settings.enableBraille = False
settings.enableSound = False
# A real voice takes minutes to read a whole page, and a listener stops it with the first key.
settings.sayAllOnLoad = False
