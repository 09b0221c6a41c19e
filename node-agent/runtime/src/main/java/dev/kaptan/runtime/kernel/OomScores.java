package dev.kaptan.runtime.kernel;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Protects processes from the out-of-memory killer (proc_pid_oom_score_adj(5)). */
public final class OomScores {
    /** The score of the kubelet and of engines: below that of any sandbox or container. */
    private static final String NODE_DAEMON = "-999";

    private OomScores() {}

    /**
     * Makes the kernel kill any Pod before this process and the children that it starts later.
     *
     * @return false if that is not permitted, as without {@code CAP_SYS_RESOURCE}
     */
    public static boolean protect(long pid) {
        try {
            Files.writeString(
                    Path.of("/proc/" + pid, "oom_score_adj"),
                    NODE_DAEMON,
                    StandardOpenOption.WRITE);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
