/** Returns a page's script that opens a reader at `origin`, and resolves with "open", or the close code and reason. */
export function readerOutcome(origin: string, topic: string): string {
  const url = `${origin.replace("http", "ws")}/ws/v2/reader/persistent/public/default/${topic}?rejectWithCloseCode=true`;
  // A refused socket opens too, so only an answer proves a session.
  return `new Promise((resolve) => {
    const socket = new WebSocket(${JSON.stringify(url)});
    socket.onopen = () => socket.send('{"type":"isEndOfTopic"}');
    socket.onmessage = () => resolve("open");
    socket.onclose = ({ code, reason }) => resolve(code + " " + reason);
  })`;
}
