/** The few commands of W3C WebDriver that the tests need: https://www.w3.org/TR/webdriver2/ */

/** The key that the standard uses for a reference to an element. */
const ELEMENT = 'element-6066-11e4-a52e-4f735466cecf';

export interface WebDriverSession {
  readonly navigate: (url: string) => Promise<void>;
  readonly back: () => Promise<void>;
  /** Evaluates an expression in the page. If the result is a promise, it waits for the value. */
  readonly evaluate: <Value>(expression: string) => Promise<Value>;
  /** Clicks the middle of an element. `element` is an expression that returns it. */
  readonly click: (element: string) => Promise<void>;
  /**
   * Types into an element. `element` is an expression that returns it. For a file input, `text` is the path of the
   * file.
   */
  readonly sendKeys: (element: string, text: string) => Promise<void>;
  readonly screenshot: () => Promise<Buffer>;
  readonly end: () => Promise<void>;
}

/** Starts a browser through the driver that listens at `address`. */
export async function startWebDriverSession(address: string, capabilities: object): Promise<WebDriverSession> {
  const { sessionId } = await send<{ sessionId: string }>(`${address}/session`, 'POST', {
    capabilities: { alwaysMatch: capabilities },
  });
  const session = `${address}/session/${sessionId}`;
  const post = <Value>(command: string, body: object) => send<Value>(`${session}/${command}`, 'POST', body);
  const evaluate = async <Value>(expression: string): Promise<Value> => {
    // If the expression throws, the script returns the error as a value, because the driver would omit its message.
    const script = `const done = arguments[0];
      new Promise((resolve) => resolve(${expression})).then((value) => done({ value }), (error) => done({ error: String(error) }));`;
    const { value, error } = await post<{ value: Value; error?: string }>('execute/async', { script, args: [] });
    if (error !== undefined) throw new Error(error);
    return value;
  };
  const idOf = async (element: string): Promise<string> => {
    const found = await evaluate<Record<string, string> | null>(element);
    const id = found?.[ELEMENT];
    if (id === undefined) throw new Error(`no element: ${element}`);
    return id;
  };
  return {
    navigate: (url) => post('url', { url }),
    // The driver waits for this navigation. After `history.back()`, a script sent to the page being left may never return.
    back: () => post('back', {}),
    evaluate,
    click: async (element) => post(`element/${await idOf(element)}/click`, {}),
    sendKeys: async (element, text) => post(`element/${await idOf(element)}/value`, { text }),
    screenshot: async () => Buffer.from(await send<string>(`${session}/screenshot`, 'GET'), 'base64'),
    end: () => send(session, 'DELETE'),
  };
}

async function send<Value>(url: string, method: string, body?: object): Promise<Value> {
  const response = await fetch(url, { method, ...(body && { body: JSON.stringify(body) }) });
  const { value } = (await response.json()) as { value: Value };
  if (response.ok) return value;
  const { error, message } = value as { error: string; message: string };
  throw new Error(`${error}: ${message} (${method} ${url})`);
}
