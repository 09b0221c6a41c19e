package dev.kaptan.state.grpc;

import dev.kaptan.etcd.api.ResponseHeader;
import dev.kaptan.etcd.api.ResponseOp;
import dev.kaptan.etcd.api.TxnResponse;
import dev.kaptan.state.mvcc.CommandResult;

/**
 * Builds a transaction's response. As in etcd, the header of each nested response holds only a
 * revision: the old one before the transaction's first write, and the new one after it.
 */
final class TxnResponseBuilder {

    private final ResponseHeader header;
    private final CommandResult.Txn result;
    private final long before;
    private boolean changed;

    TxnResponseBuilder(ResponseHeader header, CommandResult.Txn result) {
        this.header = header;
        this.result = result;
        this.before = isModification(result) ? header.getRevision() - 1 : header.getRevision();
    }

    TxnResponse build() {
        return txn(result).setHeader(header).build();
    }

    private TxnResponse.Builder txn(CommandResult.Txn txn) {
        var response = TxnResponse.newBuilder().setSucceeded(txn.succeeded());
        txn.results().forEach(each -> response.addResponses(operation(each)));
        return response;
    }

    private ResponseOp operation(CommandResult operation) {
        changed |= !(operation instanceof CommandResult.Txn) && isModification(operation);
        var response = ResponseOp.newBuilder();
        return switch (operation) {
            case CommandResult.Range range ->
                    response.setResponseRange(KvResponseFactory.range(currentHeader(), range))
                            .build();
            case CommandResult.Put put ->
                    response.setResponsePut(KvResponseFactory.put(currentHeader(), put)).build();
            case CommandResult.Delete delete ->
                    response.setResponseDeleteRange(
                                    KvResponseFactory.delete(currentHeader(), delete))
                            .build();
            case CommandResult.Txn txn ->
                    response.setResponseTxn(txn(txn).setHeader(ResponseHeader.getDefaultInstance()))
                            .build();
            case CommandResult.Compacted compacted -> throw unexpected(compacted);
            case CommandResult.LeaseGranted granted -> throw unexpected(granted);
            case CommandResult.LeaseRevoked revoked -> throw unexpected(revoked);
            case CommandResult.Announced announced -> throw unexpected(announced);
            case CommandResult.AlarmSet set -> throw unexpected(set);
            case CommandResult.AuthChanged authChanged -> throw unexpected(authChanged);
            case CommandResult.TokenIssued issued -> throw unexpected(issued);
        };
    }

    private ResponseHeader currentHeader() {
        return ResponseHeader.newBuilder().setRevision(changed ? before + 1 : before).build();
    }

    private static boolean isModification(CommandResult result) {
        return switch (result) {
            case CommandResult.Put put -> true;
            case CommandResult.Delete delete -> delete.deleted() > 0;
            case CommandResult.Txn txn ->
                    txn.results().stream().anyMatch(TxnResponseBuilder::isModification);
            case CommandResult.Range range -> false;
            case CommandResult.Compacted compacted -> false;
            case CommandResult.LeaseGranted granted -> false;
            case CommandResult.LeaseRevoked revoked -> false;
            case CommandResult.Announced announced -> false;
            case CommandResult.AlarmSet set -> false;
            case CommandResult.AuthChanged authChanged -> false;
            case CommandResult.TokenIssued issued -> false;
        };
    }

    private static IllegalStateException unexpected(CommandResult result) {
        return new IllegalStateException("not a transaction result: " + result);
    }
}
