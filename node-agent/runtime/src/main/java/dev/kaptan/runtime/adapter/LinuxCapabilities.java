package dev.kaptan.runtime.adapter;

import com.github.dockerjava.api.model.Capability;

import dev.kaptan.runtime.ContainerRuntimeException;

import java.util.Locale;
import java.util.Set;

/** Resolves Linux capabilities by their Kubernetes names, without the {@code CAP_} prefix. */
public final class LinuxCapabilities {

    /**
     * Not from docker-java's enum: simulated nodes run without that library, as in kaptan-junit.
     */
    private static final Set<String> NAMES =
            Set.of(
                    """
                    ALL AUDIT_CONTROL AUDIT_READ AUDIT_WRITE BLOCK_SUSPEND BPF CHECKPOINT_RESTORE
                    CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID IPC_LOCK IPC_OWNER KILL LEASE
                    LINUX_IMMUTABLE MAC_ADMIN MAC_OVERRIDE MKNOD NET_ADMIN NET_BIND_SERVICE
                    NET_BROADCAST NET_RAW PERFMON SETFCAP SETGID SETPCAP SETUID SYSLOG SYS_ADMIN
                    SYS_BOOT SYS_CHROOT SYS_MODULE SYS_NICE SYS_PACCT SYS_PTRACE SYS_RAWIO
                    SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG WAKE_ALARM
                    """
                            .strip()
                            .split("\\s+"));

    private LinuxCapabilities() {}

    /**
     * Returns whether this is {@code ALL} or a capability, in upper case and without the prefix.
     */
    public static boolean exists(String name) {
        return NAMES.contains(name);
    }

    /**
     * Returns the capability with this name. Throws for an unknown name, which engines would
     * silently ignore.
     */
    public static Capability named(String name) {
        String plain = name.toUpperCase(Locale.ROOT).replaceFirst("^CAP_", "");
        try {
            return Capability.valueOf(plain);
        } catch (IllegalArgumentException e) {
            throw ContainerRuntimeException.of(
                    ContainerRuntimeException.Kind.CREATE,
                    "unknown capability \"" + name + "\"",
                    e);
        }
    }
}
