#!/usr/bin/python3
"""The smallest browser around WebKitGTK that WebKitWebDriver can drive, for tests.

WebKitGTK's own MiniBrowser forgets everything when it is driven, because automation makes it use a private session. The
tests need what a learner's phone has: storage, caches and service workers that are still there after a restart.

Usage: browser.py <folder of the profile> <folder of the downloads> <width> <height>
"""
import sys
from pathlib import Path

import gi

gi.require_version("Gtk", "3.0")
gi.require_version("WebKit2", "4.1")
from gi.repository import Gtk, WebKit2  # noqa: E402

profile, downloads, width, height = Path(sys.argv[1]), Path(sys.argv[2]), int(sys.argv[3]), int(sys.argv[4])
context = WebKit2.WebContext(
    website_data_manager=WebKit2.WebsiteDataManager(
        base_data_directory=str(profile / "data"), base_cache_directory=str(profile / "cache")
    )
)


def open_page(_session):
    page = WebKit2.WebView(web_context=context, is_controlled_by_automation=True)
    window = Gtk.Window(default_width=width, default_height=height)
    window.add(page)
    window.show_all()
    page.connect("close", lambda _page: window.destroy())
    # If the page's process crashes, the driver would otherwise wait for its answer until the test times out.
    page.connect("web-process-terminated", lambda _page, reason: sys.exit(f"WebKit's page ended: {reason.value_nick}"))
    window.connect("destroy", Gtk.main_quit)
    return page


def save(download, suggested_name):
    download.set_destination((downloads / suggested_name).as_uri())
    return True


context.set_automation_allowed(True)
context.connect("automation-started", lambda _context, session: session.connect("create-web-view", open_page))
context.connect("download-started", lambda _context, download: download.connect("decide-destination", save))
Gtk.main()
