package dev.kaptan.gateway.store;

import dev.kaptan.api.engine.storage.StoreException;

import io.grpc.Status;

import java.util.regex.Pattern;

/** Maps gRPC statuses from etcd to the error reasons of the store interface. */
public final class EtcdErrorMapper {

    /**
     * The message of etcd's {@code ErrCompacted}. The OUT_OF_RANGE code is not enough to detect it,
     * because etcd also uses that code for a future revision.
     */
    private static final String COMPACTED = "required revision has been compacted";

    /** The messages for etcd's limit and for gRPC's. Their codes have other meanings too. */
    private static final Pattern TOO_LARGE =
            Pattern.compile("request is too large|message (larger than max|exceeds maximum size)");

    private static final Pattern CONNECTION = Pattern.compile("cause=[\\w.$]+Exception: ([^\\n]+)");

    /** Errors that are specific to one member, so that another member may succeed. */
    private static final Pattern MEMBER_ERRORS =
            Pattern.compile("etcdserver: (no leader|request timed out|server stopped).*");

    private EtcdErrorMapper() {}

    /**
     * Returns whether another member might succeed, because this one has no leader, has stopped or
     * is unresponsive.
     */
    public static boolean isMemberFailure(Throwable thrown) {
        var status = Status.fromThrowable(thrown);
        return status.getCode() == Status.Code.DEADLINE_EXCEEDED
                || MEMBER_ERRORS.matcher(description(status)).matches();
    }

    /**
     * @param revision the requested revision, which the error reports if it has been compacted
     */
    public static StoreException of(Throwable thrown, long revision) {
        var status = Status.fromThrowable(thrown);
        var description = description(status);
        var text =
                description.startsWith("etcdserver: ")
                        ? description
                        : "etcd: " + status.getCode() + ": " + description;
        return switch (status.getCode()) {
            case OUT_OF_RANGE ->
                    text.contains(COMPACTED)
                            ? StoreException.compacted(revision, thrown)
                            : StoreException.rejected(text, thrown);
            case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED, ABORTED ->
                    StoreException.unavailable(text, thrown);
            case UNKNOWN ->
                    text.contains("etcdserver: no leader")
                            ? StoreException.unavailable(text, thrown)
                            : StoreException.rejected(text, thrown);
            default ->
                    TOO_LARGE.matcher(text).find()
                            ? new StoreException.TooLarge(text, thrown)
                            : StoreException.rejected(text, thrown);
        };
    }

    /** Returns the status description without the stack traces that gRPC appends. */
    private static String description(Status status) {
        var description = String.valueOf(status.getDescription());
        var cause = CONNECTION.matcher(description);
        return cause.find()
                ? "no connection: " + cause.group(1)
                : description.lines().findFirst().orElse("");
    }
}
