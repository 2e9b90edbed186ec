import { connect } from "node:net";

/** Appears in every dump. A ZooKeeper that is still starting returns an error message instead. */
const HEADING = "ephemeral nodes dump";

/** Returns a local ZooKeeper's `dump` of sessions and ephemeral nodes, or undefined if it isn't ready. */
export async function dumpSessions(port: number, signal: AbortSignal): Promise<string | undefined> {
  const answer = await sendCommand(port, "dump", signal);
  return answer.includes(HEADING) ? answer : undefined;
}

async function sendCommand(port: number, command: string, signal: AbortSignal): Promise<string> {
  return await new Promise<string>((resolve) => {
    const socket = connect({ port, host: "127.0.0.1", signal });
    let answer = "";
    socket.setEncoding("latin1");
    socket.once("connect", () => socket.write(command));
    socket.on("data", (text: string) => {
      answer += text;
    });
    socket.once("error", () => resolve(""));
    socket.once("close", () => resolve(answer));
  });
}

export function hasNode(dump: string, path: string): boolean {
  return dump.split(/\r?\n/u).some((line) => line.trim() === path);
}
