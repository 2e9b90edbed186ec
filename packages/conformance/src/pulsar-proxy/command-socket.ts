import type { Socket } from "node:net";
import {
  type Command,
  type CommandBodies,
  type CommandType,
  decodeCommand,
  encodeCommand,
  FrameDecoder,
} from "@pulsewire/protocol";

/** Reads and writes commands on a socket and answers PINGs. Closes it if a frame is invalid or the handler throws. */
export class CommandSocket {
  readonly socket: Socket;
  onCommand: (command: Command) => void = () => {};
  readonly #decoder = new FrameDecoder();

  constructor(socket: Socket) {
    this.socket = socket.setNoDelay(true).on("error", () => {});
    socket.on("data", this.#onData);
  }

  send<T extends CommandType>(type: T, body: CommandBodies[T]): void {
    this.socket.write(encodeCommand(type, body));
  }

  /** Stops parsing, and forwards all further bytes. */
  pipe({ socket }: CommandSocket): void {
    this.socket.off("data", this.#onData).pipe(socket);
  }

  readonly #onData = (chunk: Buffer): void => {
    try {
      this.#decoder.decode(chunk, ({ buffer, commandStart, commandEnd }) => {
        const command = decodeCommand(buffer, commandStart, commandEnd);
        if (command.type === "PING") this.send("PONG", {});
        else if (command.type !== "PONG") this.onCommand(command);
      });
    } catch {
      this.socket.destroy();
    }
  };
}
