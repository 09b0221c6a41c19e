package dev.kaptan.scheduler.model;

/** Identifies a Pod. The UID distinguishes successive Pods with the same name. */
public record PodId(String namespace, String name, String uid) {

    @Override
    public String toString() {
        return namespace + "/" + name;
    }
}
