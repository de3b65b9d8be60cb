/** A client for the few W3C WebDriver commands that the tests need: https://www.w3.org/TR/webdriver2/ */

/** The property name that the standard uses for an element reference. */
const ELEMENT_REFERENCE_KEY = 'element-6066-11e4-a52e-4f735466cecf';

export interface WebDriverSession {
  readonly navigate: (url: string) => Promise<void>;
  readonly back: () => Promise<void>;
  /** Evaluates an expression in the page. If the result is a promise, waits for its value. */
  readonly evaluate: <Value>(expression: string) => Promise<Value>;
  /** Clicks the centre of an element. `element` is a JavaScript expression that returns it. */
  readonly click: (element: string) => Promise<void>;
  /**
   * Types into an element. `element` is a JavaScript expression that returns it. For a file input, `text` is the file's
   * path.
   */
  readonly sendKeys: (element: string, text: string) => Promise<void>;
  readonly screenshot: () => Promise<Buffer>;
  readonly end: () => Promise<void>;
}

/** Starts a browser through the driver that's listening at `driverUrl`. */
export async function startWebDriverSession(driverUrl: string, capabilities: object): Promise<WebDriverSession> {
  const { sessionId } = await sendCommand<{ sessionId: string }>(`${driverUrl}/session`, 'POST', {
    capabilities: { alwaysMatch: capabilities },
  });
  const sessionUrl = `${driverUrl}/session/${sessionId}`;
  const post = <Value>(command: string, body: object) => sendCommand<Value>(`${sessionUrl}/${command}`, 'POST', body);
  const evaluate = async <Value>(expression: string): Promise<Value> => {
    // If the expression throws, the script returns the error as a value, because the driver would omit its message.
    const script = `const done = arguments[0];
      new Promise((resolve) => resolve(${expression})).then((value) => done({ value }), (error) => done({ error: String(error) }));`;
    const { value, error } = await post<{ value: Value; error?: string }>('execute/async', { script, args: [] });
    if (error !== undefined) throw new Error(error);
    return value;
  };
  const findElementId = async (element: string): Promise<string> => {
    const reference = await evaluate<Record<string, string> | null>(element);
    const id = reference?.[ELEMENT_REFERENCE_KEY];
    if (id === undefined) throw new Error(`no element: ${element}`);
    return id;
  };
  return {
    navigate: (url) => post('url', { url }),
    // Use the driver's own command, which waits for the navigation. After `history.back()`, a script sent to the
    // outgoing page may never return.
    back: () => post('back', {}),
    evaluate,
    click: async (element) => post(`element/${await findElementId(element)}/click`, {}),
    sendKeys: async (element, text) => post(`element/${await findElementId(element)}/value`, { text }),
    screenshot: async () => Buffer.from(await sendCommand<string>(`${sessionUrl}/screenshot`, 'GET'), 'base64'),
    end: () => sendCommand(sessionUrl, 'DELETE'),
  };
}

async function sendCommand<Value>(url: string, method: string, body?: object): Promise<Value> {
  const response = await fetch(url, { method, ...(body && { body: JSON.stringify(body) }) });
  const { value } = (await response.json()) as { value: Value };
  if (response.ok) return value;
  const { error, message } = value as { error: string; message: string };
  throw new Error(`${error}: ${message} (${method} ${url})`);
}
