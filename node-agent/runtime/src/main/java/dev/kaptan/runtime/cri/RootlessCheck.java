package dev.kaptan.runtime.cri;

import dev.kaptan.linux.UserNamespace;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.SecurityContext;
import dev.kaptan.runtime.cgroup.HostCapabilities;
import dev.kaptan.runtime.cgroup.HostCapabilities.Users;

import java.io.IOException;
import java.util.Objects;

/** Rejects what an engine without root cannot give a Pod (ADR 134). */
final class RootlessCheck {
    private RootlessCheck() {}

    static void check(SandboxSpec spec, HostCapabilities host) {
        if (host.users() != Users.OF_ROOT && (spec.hostPid() || spec.userNamespace())) {
            throw ContainerRuntimeException.of(
                    Kind.CREATE,
                    "a cluster without root does not support "
                            + (spec.hostPid() ? "hostPID" : "hostUsers: false"));
        }
    }

    /** With a single ID, the change to another user would succeed and leave the process root. */
    static void check(SecurityContext security, HostCapabilities host) {
        var user = Objects.toString(security.runAsUser(), security.runAsUsername());
        if (host.users() == Users.SINGLE
                && user != null
                && !user.equals("0")
                && !user.equals("root")) {
            throw ContainerRuntimeException.of(
                    Kind.CREATE,
                    "the container must run as user %s, but this node has only root: kaptan doctor says how to get more users"
                            .formatted(user));
        }
        try {
            UserNamespace.requireId("uid", Objects.requireNonNullElse(security.runAsUser(), 0L));
            UserNamespace.requireId("gid", Objects.requireNonNullElse(security.runAsGroup(), 0L));
            for (long group : security.supplementalGroups()) {
                UserNamespace.requireId("gid", group);
            }
        } catch (IOException e) {
            throw ContainerRuntimeException.of(Kind.CREATE, String.valueOf(e.getMessage()), e);
        }
    }
}
