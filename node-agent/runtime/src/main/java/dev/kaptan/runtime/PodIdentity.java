package dev.kaptan.runtime;

/** The Pod of a sandbox or container. The uid distinguishes two Pods of the same name. */
public record PodIdentity(String namespace, String name, String uid) {

    public PodIdentity {
        ArgumentChecks.notBlank("namespace", namespace);
        ArgumentChecks.notBlank("name", name);
        ArgumentChecks.notBlank("uid", uid);
    }

    @Override
    public String toString() {
        return namespace + "/" + name + " (" + uid + ")";
    }
}
