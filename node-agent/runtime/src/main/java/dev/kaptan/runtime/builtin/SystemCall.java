package dev.kaptan.runtime.builtin;

/** Numbers of Linux system calls ({@code asm/unistd.h} of each architecture). */
enum SystemCall {
    READ(0, 63),
    WRITE(1, 64),
    CLOSE(3, 57),
    RT_SIGACTION(13, 134),
    RT_SIGPROCMASK(14, 135),
    WRITEV(20, 66),
    SETITIMER(38, 103),
    SOCKET(41, 198),
    CONNECT(42, 203),
    ACCEPT(43, 202),
    SHUTDOWN(48, 210),
    BIND(49, 200),
    LISTEN(50, 201),
    SETSOCKOPT(54, 208),
    CLONE(56, 220),
    KILL(62, 129),
    UNAME(63, 160),
    RT_SIGTIMEDWAIT(128, 137),
    EXIT_GROUP(231, 94);

    final int x8664;
    final int aarch64;

    SystemCall(int x8664, int aarch64) {
        this.x8664 = x8664;
        this.aarch64 = aarch64;
    }
}
