/** A TCP proxy in front of the database or Redis. A test uses it to simulate network failures. */
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';

const DEFAULT_PORTS: Readonly<Record<string, number>> = { 'mysql:': 3306, 'redis:': 6379 };

export interface TcpProxy {
  /** Address of the server through this proxy. */
  readonly url: string;
  /** Ends every open connection. New ones are refused until `restore` is called. */
  cut(): void;
  /** Open connections stay half-open: no data arrives, and neither side is told. New connections work. */
  silence(): void;
  /** Like `silence`, and new connections are refused until `restore` is called. */
  loseHost(): void;
  restore(): void;
  /** New connections go to another server from now on. Open ones stay, as after a change in DNS. */
  redirectTo(serverUrl: string): void;
  /** Returns how many connections were refused so far. */
  refused(): number;
  close(): Promise<void>;
}

export async function startTcpProxy(serverUrl: string): Promise<TcpProxy> {
  let server = new URL(serverUrl);
  const sockets = new Set<Socket>();
  const silent = new WeakSet<Socket>();
  let isCut = false;
  let refused = 0;
  const track = (socket: Socket) => {
    sockets.add(socket);
    socket.on('close', () => sockets.delete(socket));
    socket.on('error', () => socket.destroy());
  };
  const forward = (from: Socket, to: Socket) => {
    from.on('data', (bytes) => silent.has(from) || to.write(bytes));
    from.on('close', () => silent.has(from) || to.destroy());
  };
  const listener = createServer((client) => {
    if (isCut) {
      refused += 1;
      client.destroy();
      return;
    }
    const upstream = connect(Number(server.port || DEFAULT_PORTS[server.protocol]), server.hostname);
    track(client);
    track(upstream);
    forward(client, upstream);
    forward(upstream, client);
  });
  await new Promise<void>((resolve) => listener.listen(0, '127.0.0.1', resolve));
  const url = new URL(serverUrl);
  url.hostname = '127.0.0.1';
  url.port = String((listener.address() as AddressInfo).port);
  const cut = () => {
    isCut = true;
    for (const socket of sockets) socket.destroy();
  };
  const silence = () => {
    for (const socket of sockets) silent.add(socket);
  };
  return {
    url: url.href,
    cut,
    silence,
    loseHost: () => {
      isCut = true;
      silence();
    },
    restore: () => {
      isCut = false;
    },
    redirectTo: (other) => {
      server = new URL(other);
    },
    refused: () => refused,
    close: async () => {
      cut();
      await new Promise((resolve) => listener.close(resolve));
    },
  };
}
