package dev.kaptan.runtime.builtin;

import dev.kaptan.runtime.builtin.Operand.SavedRegister;
import static dev.kaptan.runtime.builtin.Operand.address;
import static dev.kaptan.runtime.builtin.Operand.kept;
import static dev.kaptan.runtime.builtin.Operand.value;


/**
 * Connects its standard streams with a TCP port on the loopback address. Its input begins with the
 * port, twice, in network order. Frames follow: two bytes of length, the lower one first, and as
 * many bytes for the server; an empty frame is the half-close. The end of the input means that the
 * client has gone, and ends the connection. The output is what the server sends; it ends with the
 * connection. Exits with 1 if nothing listens.
 */
final class RelayProgram {

    /** Room for the largest frame. */
    static final int RESERVED = 1 << 16;

    private static final int IPV4 = 2;
    private static final int IPV6 = 10;
    private static final int SIGKILL = 9;

    private static final SavedRegister CONNECTION = SavedRegister.A;

    /** In the first process the second; in the second one the bytes left of a frame. */
    private static final SavedRegister CHILD = SavedRegister.B;

    private static final SavedRegister LEFT = SavedRegister.B;
    private static final SavedRegister LENGTH = SavedRegister.C;

    private RelayProgram() {}

    static void write(Assembler program) {
        connect(program);
        passAnswers(program);
        passRequests(program);
        data(program);
    }

    /** As upstream's engines do, first by IPv4, then by IPv6. */
    private static void connect(Assembler program) {
        for (var part : new String[] {"port 4", "port 4 low", "port 6", "port 6 low"}) {
            readByte(program, part, "refused");
        }
        program.call(SystemCall.SOCKET, value(IPV4), value(1), value(0))
                .keepResult(CONNECTION)
                .call(SystemCall.CONNECT, kept(CONNECTION), address("localhost 4"), value(16))
                .jumpIfZero("connected")
                .call(SystemCall.SOCKET, value(IPV6), value(1), value(0))
                .keepResult(CONNECTION)
                .call(SystemCall.CONNECT, kept(CONNECTION), address("localhost 6"), value(28))
                .jumpIfNegative("refused")
                .label("connected")
                // TCP_NODELAY: whoever sends decides what belongs together.
                .call(
                        SystemCall.SETSOCKOPT,
                        kept(CONNECTION),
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

    private static void passAnswers(Assembler program) {
        program.call(
                        SystemCall.CLONE,
                        value(SignalActions.SIGCHLD),
                        value(0),
                        value(0),
                        value(0),
                        value(0))
                .jumpIfNegative("refused")
                .jumpIfZero("requests")
                .keepResult(CHILD)
                .label("answer")
                .call(SystemCall.READ, kept(CONNECTION), address("buffer"), value(RESERVED))
                .jumpIfNegative("answered")
                .jumpIfZero("answered")
                .keepResult(LENGTH)
                .call(SystemCall.WRITE, value(1), address("buffer"), kept(LENGTH))
                .jumpIfNegative("answered")
                .jump("answer")
                .label("answered")
                .call(SystemCall.KILL, kept(CHILD), value(SIGKILL))
                .call(SystemCall.EXIT_GROUP, value(0))
                .label("refused")
                .call(SystemCall.EXIT_GROUP, value(1));
    }

    /** The output is closed here, so that it ends with the first process. */
    private static void passRequests(Assembler program) {
        program.label("requests")
                .call(SystemCall.CLOSE, value(1))
                .call(SystemCall.CLOSE, value(2))
                .label("frame");
        readByte(program, "length", "gone");
        readByte(program, "length high", "gone");
        program.loadShort(LEFT, "length")
                .recall(LEFT)
                .jumpIfZero("half-close")
                .label("piece")
                .call(SystemCall.READ, value(0), address("buffer"), kept(LEFT))
                .jumpIfNegative("gone")
                .jumpIfZero("gone")
                .keepResult(LENGTH)
                .call(SystemCall.WRITE, kept(CONNECTION), address("buffer"), kept(LENGTH))
                .subtract(LEFT, LENGTH)
                .recall(LEFT)
                .jumpIfZero("frame")
                .jump("piece")
                .label("half-close")
                .call(SystemCall.SHUTDOWN, kept(CONNECTION), value(1))
                .jump("frame")
                .label("gone")
                .call(SystemCall.SHUTDOWN, kept(CONNECTION), value(2))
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
