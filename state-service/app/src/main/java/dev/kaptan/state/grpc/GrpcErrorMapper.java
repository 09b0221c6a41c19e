package dev.kaptan.state.grpc;

import dev.kaptan.service.concurrent.Futures;
import dev.kaptan.state.auth.AuthError;
import dev.kaptan.state.auth.AuthException;
import dev.kaptan.state.log.MembershipException;
import dev.kaptan.state.log.ReplicatedLogException;
import dev.kaptan.state.mvcc.RequestRejectedException;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Objects;

/** Translates the failure of a call into etcd's status code and message. */
final class GrpcErrorMapper {

    private static final Logger LOG = LoggerFactory.getLogger(GrpcErrorMapper.class);

    private GrpcErrorMapper() {}

    static StatusRuntimeException toStatus(Throwable failure) {
        return switch (Futures.cause(failure)) {
            case StatusRuntimeException status -> status;
            case RequestRejectedException rejectedException ->
                    fromRejection(rejectedException).exception();
            case ReplicatedLogException log -> fromLogError(log).exception();
            case AuthException auth -> fromAuthError(auth.rejection()).exception();
            case MembershipException membership -> fromMembershipError(membership);
            case Throwable other -> internalError(other);
        };
    }

    private static EtcdError fromRejection(RequestRejectedException rejectedException) {
        return switch (rejectedException.reason()) {
            case COMPACTED -> EtcdError.COMPACTED;
            case FUTURE_REVISION -> EtcdError.FUTURE_REVISION;
            case KEY_NOT_FOUND -> EtcdError.KEY_NOT_FOUND;
            case LEASE_NOT_FOUND -> EtcdError.LEASE_NOT_FOUND;
            case LEASE_EXISTS -> EtcdError.LEASE_EXISTS;
            case NO_SPACE -> EtcdError.NO_SPACE;
            case CORRUPT -> EtcdError.CORRUPT;
            case AUTH -> fromAuthError(Objects.requireNonNull(rejectedException.authRejection()));
        };
    }

    private static EtcdError fromAuthError(AuthError rejection) {
        return switch (rejection) {
            case ROOT_USER_MISSING -> EtcdError.ROOT_USER_MISSING;
            case ROOT_ROLE_MISSING -> EtcdError.ROOT_ROLE_MISSING;
            case USER_EXISTS -> EtcdError.USER_EXISTS;
            case USER_NAME_EMPTY -> EtcdError.USER_NAME_EMPTY;
            case USER_NOT_FOUND -> EtcdError.USER_NOT_FOUND;
            case ROLE_EXISTS -> EtcdError.ROLE_EXISTS;
            case ROLE_NAME_EMPTY -> EtcdError.ROLE_NAME_EMPTY;
            case ROLE_NOT_FOUND -> EtcdError.ROLE_NOT_FOUND;
            case WRONG_CREDENTIALS -> EtcdError.WRONG_CREDENTIALS;
            case PERMISSION_DENIED -> EtcdError.PERMISSION_DENIED;
            case ROLE_NOT_GRANTED -> EtcdError.ROLE_NOT_GRANTED;
            case PERMISSION_NOT_GRANTED -> EtcdError.PERMISSION_NOT_GRANTED;
            case NOT_ENABLED -> EtcdError.AUTH_NOT_ENABLED;
            case INVALID_TOKEN -> EtcdError.INVALID_TOKEN;
            case OLD_REVISION -> EtcdError.OLD_AUTH_REVISION;
            case INVALID_MANAGEMENT -> EtcdError.INVALID_AUTH_MANAGEMENT;
        };
    }

    private static StatusRuntimeException fromMembershipError(MembershipException failure) {
        var error =
                switch (failure.reason()) {
                    case NOT_FOUND -> EtcdError.MEMBER_NOT_FOUND;
                    case PEER_URL_EXISTS -> EtcdError.PEER_URL_EXISTS;
                    case BAD_PEER_URL -> EtcdError.MEMBER_BAD_URLS;
                    case TOO_MANY_LEARNERS -> EtcdError.TOO_MANY_LEARNERS;
                    case NOT_A_LEARNER -> EtcdError.MEMBER_NOT_LEARNER;
                    case LEARNER_NOT_READY -> EtcdError.LEARNER_NOT_READY;
                    case NOT_ENOUGH_STARTED -> EtcdError.NOT_ENOUGH_STARTED;
                    case NOT_LEADER -> EtcdError.NOT_LEADER;
                    case BAD_TRANSFEREE -> EtcdError.BAD_TRANSFEREE;
                    case TRANSFER_TIMED_OUT -> EtcdError.TIMEOUT;
                    case BUSY -> EtcdError.UNHEALTHY;
                    case UNSUPPORTED -> null;
                };
        return error == null ? unsupported(failure) : error.exception();
    }

    /** Returns UNIMPLEMENTED. etcd has no error for an unsupported membership operation. */
    private static StatusRuntimeException unsupported(MembershipException failure) {
        return Status.UNIMPLEMENTED
                .withDescription("kaptan: " + failure.getMessage())
                .asRuntimeException();
    }

    private static EtcdError fromLogError(ReplicatedLogException failure) {
        return switch (failure.reason()) {
            case NO_LEADER -> EtcdError.NO_LEADER;
            case TIMEOUT -> EtcdError.TIMEOUT;
            case LEADER_LOST -> EtcdError.LEADER_LOST;
            case NO_SPACE -> EtcdError.NO_SPACE;
            case STOPPED -> EtcdError.STOPPED;
        };
    }

    private static StatusRuntimeException internalError(Throwable failure) {
        LOG.error("request failed unexpectedly", failure);
        return Status.INTERNAL
                .withDescription(String.valueOf(failure))
                .withCause(failure)
                .asRuntimeException();
    }
}
