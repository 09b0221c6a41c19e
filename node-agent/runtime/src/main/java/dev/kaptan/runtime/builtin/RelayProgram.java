package dev.kaptan.runtime.builtin;

import static dev.kaptan.runtime.builtin.SystemCallArgument.address;
import static dev.kaptan.runtime.builtin.SystemCallArgument.value;
import static dev.kaptan.runtime.builtin.SystemCallArgument.variable;

import dev.kaptan.runtime.builtin.SystemCallArgument.SavedRegister;

/**
 * Generates a program that relays its standard streams to a TCP port on the loopback address.
 *
 * <p>Its input starts with the port number in network byte order, sent twice (for IPv4 and IPv6).
 * Frames follow: a little-endian 16-bit length, then that many bytes for the server. An empty frame
 * half-closes the connection, and the end of the input closes it.
 *
 * <p>Its output is the server's data. It exits with 1 if nothing is listening.
 */
final class RelayProgram {

    /** The size of the program's buffer, which fits the largest frame. */
    static final int RESERVED = 1 << 16;

    private static final int IPV4 = 2;
    private static final int IPV6 = 10;
    private static final int SIGKILL = 9;

    private static final SavedRegister CONNECTION = SavedRegister.A;

    /**
     * The register that holds the child's PID in the parent process. The child reuses it to count a
     * frame's remaining bytes.
     */
    private static final SavedRegister CHILD = SavedRegister.B;

    private static final SavedRegister REMAINING = SavedRegister.B;
    private static final SavedRegister LENGTH = SavedRegister.C;

    private RelayProgram() {}

    static void write(Assembler program) {
        connect(program);
        copyResponses(program);
        copyRequests(program);
        data(program);
    }

    /** Emits code that reads the port and connects to it, first over IPv4 and then over IPv6. */
    private static void connect(Assembler program) {
        for (var part : new String[] {"port 4", "port 4 low", "port 6", "port 6 low"}) {
            readByte(program, part, "refused");
        }
        program.call(SystemCall.SOCKET, value(IPV4), value(1), value(0))
                .saveResult(CONNECTION)
                .call(SystemCall.CONNECT, variable(CONNECTION), address("localhost 4"), value(16))
                .jumpIfZero("connected")
                .call(SystemCall.SOCKET, value(IPV6), value(1), value(0))
                .saveResult(CONNECTION)
                .call(SystemCall.CONNECT, variable(CONNECTION), address("localhost 6"), value(28))
                .jumpIfNegative("refused")
                .label("connected")
                // Set TCP_NODELAY, so that relayed data is not delayed.
                .call(
                        SystemCall.SETSOCKOPT,
                        variable(CONNECTION),
                        value(6),
                        value(1),
                        address("yes"),
                        value(4));
    }

    private static void readByte(Assembler program, String into, String otherwise) {
        program.call(SystemCall.READ, value(0), address(into), value(1))
                .jumpIfNegative(otherwise)
                .jumpIfZero(otherwise);
    }

    private static void copyResponses(Assembler program) {
        program.call(
                        SystemCall.CLONE,
                        value(SignalActions.SIGCHLD),
                        value(0),
                        value(0),
                        value(0),
                        value(0))
                .jumpIfNegative("refused")
                .jumpIfZero("requests")
                .saveResult(CHILD)
                .label("answer")
                .call(SystemCall.READ, variable(CONNECTION), address("buffer"), value(RESERVED))
                .jumpIfNegative("answered")
                .jumpIfZero("answered")
                .saveResult(LENGTH)
                .call(SystemCall.WRITE, value(1), address("buffer"), variable(LENGTH))
                .jumpIfNegative("answered")
                .jump("answer")
                .label("answered")
                .call(SystemCall.KILL, variable(CHILD), value(SIGKILL))
                .call(SystemCall.EXIT_GROUP, value(0))
                .label("refused")
                .call(SystemCall.EXIT_GROUP, value(1));
    }

    /**
     * Emits the child process's loop, which copies input frames to the server. The child closes its
     * stdout and stderr, so that the client sees end-of-file when the parent exits.
     */
    private static void copyRequests(Assembler program) {
        program.label("requests")
                .call(SystemCall.CLOSE, value(1))
                .call(SystemCall.CLOSE, value(2))
                .label("frame");
        readByte(program, "length", "gone");
        readByte(program, "length high", "gone");
        program.loadShort(REMAINING, "length")
                .loadAsResult(REMAINING)
                .jumpIfZero("half-close")
                .label("piece")
                .call(SystemCall.READ, value(0), address("buffer"), variable(REMAINING))
                .jumpIfNegative("gone")
                .jumpIfZero("gone")
                .saveResult(LENGTH)
                .call(SystemCall.WRITE, variable(CONNECTION), address("buffer"), variable(LENGTH))
                .subtract(REMAINING, LENGTH)
                .loadAsResult(REMAINING)
                .jumpIfZero("frame")
                .jump("piece")
                .label("half-close")
                .call(SystemCall.SHUTDOWN, variable(CONNECTION), value(1))
                .jump("frame")
                .label("gone")
                .call(SystemCall.SHUTDOWN, variable(CONNECTION), value(2))
                .call(SystemCall.EXIT_GROUP, value(0));
    }

    private static void data(Assembler program) {
        program.label("yes").data(1L);
        program.label("length").data((byte) 0).label("length high").data((byte) 0);
        // struct sockaddr_in: family, port, 127.0.0.1
        program.label("localhost 4").data((byte) IPV4, (byte) 0);
        program.label("port 4").data((byte) 0).label("port 4 low").data((byte) 0);
        program.data(new byte[] {127, 0, 0, 1}).data(new byte[8]);
        // struct sockaddr_in6: family, port, flow, ::1, scope
        program.label("localhost 6").data((byte) IPV6, (byte) 0);
        program.label("port 6").data((byte) 0).label("port 6 low").data((byte) 0);
        program.data(new byte[4 + 15]).data((byte) 1).data(new byte[4]);
        program.label("buffer");
    }
}
