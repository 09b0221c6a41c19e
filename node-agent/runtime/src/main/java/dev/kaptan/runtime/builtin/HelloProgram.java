package dev.kaptan.runtime.builtin;

import static dev.kaptan.runtime.builtin.SystemCallArgument.address;
import static dev.kaptan.runtime.builtin.SystemCallArgument.value;
import static dev.kaptan.runtime.builtin.SystemCallArgument.variable;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.runtime.builtin.SystemCallArgument.SavedRegister;

/**
 * Generates a web server on port 80 with one page, which shows the hostname (the Pod's name). Each
 * connection gets its own process, which exits after at most ten seconds. The first line of each
 * request is logged to standard output.
 */
final class HelloProgram {

    /** The size of the request buffer: 4096 bytes plus a terminator. */
    static final int RESERVED = 4097;

    private static final String HEAD =
            "HTTP/1.1 200 OK\r\n"
                    + "Content-Type: text/html; charset=utf-8\r\n"
                    + "Connection: close\r\n\r\n";

    private static final String BEFORE_NAME = "<!doctype html><title>Kaptan</title><h1>Hello from ";

    private static final String AFTER_NAME = "</h1>\n";

    private static final String PORT_TAKEN = "hello: port 80 cannot be opened\n";

    private static final SavedRegister LISTENER = SavedRegister.A;
    private static final SavedRegister CONNECTION = SavedRegister.B;
    private static final SavedRegister LENGTH = SavedRegister.C;

    private HelloProgram() {}

    static void write(Assembler program) {
        listen(program);
        accept(program);
        respond(program);
        end(program);
        data(program);
    }

    private static void listen(Assembler program) {
        action(program, SignalActions.SIGCHLD, "ignored");
        action(program, SignalActions.SIGTERM, "ending");
        action(program, SignalActions.SIGINT, "ending");
        program.call(SystemCall.UNAME, address("names"))
                .countUntil("hostname", 0, LENGTH)
                .store("hostname length", LENGTH)
                .call(SystemCall.SOCKET, value(2), value(1), value(0))
                .saveResult(LISTENER)
                .call(
                        SystemCall.SETSOCKOPT,
                        variable(LISTENER),
                        value(1),
                        value(2),
                        address("reuse"),
                        value(4))
                .call(SystemCall.BIND, variable(LISTENER), address("port"), value(16))
                .jumpIfNegative("port taken")
                .call(SystemCall.LISTEN, variable(LISTENER), value(128));
    }

    private static void action(Assembler program, int signal, String action) {
        program.call(
                SystemCall.RT_SIGACTION,
                value(signal),
                address(action),
                value(0),
                value(SignalActions.MASK_SIZE));
    }

    /** Emits the accept loop, which forks for each connection ({@code clone} with only SIGCHLD). */
    private static void accept(Assembler program) {
        program.label("next")
                .call(SystemCall.ACCEPT, variable(LISTENER), value(0), value(0))
                .jumpIfNegative("next")
                .saveResult(CONNECTION)
                .call(
                        SystemCall.CLONE,
                        value(SignalActions.SIGCHLD),
                        value(0),
                        value(0),
                        value(0),
                        value(0))
                .jumpIfZero("answer")
                .call(SystemCall.CLOSE, variable(CONNECTION))
                .jump("next");
    }

    /**
     * Emits code that logs the request, responds, and drains the input to avoid a connection reset.
     */
    private static void respond(Assembler program) {
        program.label("answer")
                .call(SystemCall.SETITIMER, value(0), address("ten seconds"), value(0));
        read(program)
                .jumpIfNegative("end")
                .jumpIfZero("end")
                .saveResult(LENGTH)
                .storeByte("request", LENGTH, '\r')
                .countUntil("request", '\r', LENGTH)
                .storeByte("request", LENGTH, '\n')
                .increment(LENGTH)
                .call(SystemCall.WRITE, value(1), address("request"), variable(LENGTH))
                .jumpIfByte("request", 'H', "HEAD")
                .call(SystemCall.WRITEV, variable(CONNECTION), address("page"), value(4))
                .jump("finish")
                .label("HEAD")
                .call(SystemCall.WRITEV, variable(CONNECTION), address("page"), value(1))
                .label("finish")
                .call(SystemCall.SHUTDOWN, variable(CONNECTION), value(1))
                .label("rest");
        read(program).jumpIfNegative("end").jumpIfZero("end").jump("rest");
    }

    private static Assembler read(Assembler program) {
        return program.call(
                SystemCall.READ, variable(CONNECTION), address("request"), value(RESERVED - 1));
    }

    private static void end(Assembler program) {
        program.label("end")
                .call(SystemCall.EXIT_GROUP, value(0))
                .label("port taken")
                .call(SystemCall.WRITE, value(2), address("complaint"), value(PORT_TAKEN.length()))
                .call(SystemCall.EXIT_GROUP, value(1));
    }

    private static void data(Assembler program) {
        SignalActions.ignored(program.label("ignored"));
        SignalActions.handledAt(program.label("ending"), "end");
        program.label("ten seconds").data(0L, 0L, 10L, 0L);
        program.label("page").pointer("head").data((long) HEAD.length());
        program.pointer("before name").data((long) BEFORE_NAME.length());
        program.pointer("hostname").label("hostname length").data(0L);
        program.pointer("after name").data((long) AFTER_NAME.length());
        program.label("reuse").data(1L);
        // struct sockaddr_in: AF_INET, the port in network order, any address.
        program.label("port").data(new byte[] {2, 0, 0, 80}).data(new byte[12]);
        program.label("head").data(HEAD.getBytes(UTF_8));
        program.label("before name").data(BEFORE_NAME.getBytes(UTF_8));
        program.label("after name").data(AFTER_NAME.getBytes(UTF_8));
        program.label("complaint").data(PORT_TAKEN.getBytes(UTF_8));
        // struct utsname: six names of 65 bytes; the second is the hostname.
        program.label("names").data(new byte[65]).label("hostname").data(new byte[5 * 65]);
        program.label("request");
    }
}
