package dev.kaptan.state.mvcc;

import dev.kaptan.state.auth.AuthCodec;
import dev.kaptan.state.codec.BytesWriter;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Encodes commands for the log. Tags and field order must never change, because later versions must
 * read old logs.
 */
public final class CommandEncoder {

    private static final byte[] EMPTY = new byte[0];

    private final BytesWriter out;

    public CommandEncoder(BytesWriter out) {
        this.out = out;
    }

    public void write(StoreCommand command) {
        switch (command) {
            case KvOperation operation -> operation(operation);
            case StoreCommand.Compact compact -> {
                out.tag(CommandTags.COMPACT);
                out.number(compact.revision());
            }
            case StoreCommand.LeaseGrant grant -> {
                out.tag(CommandTags.LEASE_GRANT);
                out.number(grant.id());
                out.number(grant.ttlSeconds());
            }
            case StoreCommand.LeaseRevoke revoke -> {
                out.tag(CommandTags.LEASE_REVOKE);
                out.number(revoke.id());
            }
            case StoreCommand.SetAlarm(var alarm, boolean active) -> {
                out.tag(CommandTags.SET_ALARM);
                out.number(alarm.member());
                out.tag(alarm.kind().ordinal());
                out.flag(active);
            }
            case StoreCommand.ChangeAuth(var change) -> {
                out.tag(CommandTags.CHANGE_AUTH);
                AuthCodec.write(change, out);
            }
            case StoreCommand.IssueToken issue -> {
                out.tag(CommandTags.ISSUE_TOKEN);
                out.text(issue.user());
                out.text(issue.token());
                out.number(issue.authRevision());
                out.number(issue.issuedMillis());
            }
            case StoreCommand.WithCaller(var caller, var inner) -> {
                out.tag(CommandTags.CALLED_BY);
                out.text(caller.user());
                out.number(caller.revision());
                write(inner);
            }
        }
    }

    private void operation(KvOperation operation) {
        switch (operation) {
            case KvOperation.Put put -> put(put);
            case KvOperation.Range range -> range(range);
            case KvOperation.Delete delete -> {
                out.tag(CommandTags.DELETE);
                range(delete.range());
                out.flag(delete.previous());
            }
            case KvOperation.Txn txn -> {
                out.tag(CommandTags.TXN);
                out.number(txn.comparisons().size());
                txn.comparisons().forEach(this::comparison);
                operations(txn.success());
                operations(txn.failure());
            }
        }
    }

    private void operations(List<KvOperation> operations) {
        out.number(operations.size());
        operations.forEach(this::operation);
    }

    private void put(KvOperation.Put put) {
        out.tag(CommandTags.PUT);
        out.bytes(put.key());
        out.bytes(put.value());
        out.number(put.lease());
        out.flag(put.previous());
        out.flag(put.ignoreValue());
        out.flag(put.ignoreLease());
    }

    private void range(KvOperation.Range range) {
        out.tag(CommandTags.RANGE);
        range(range.range());
        out.number(range.limit());
        out.number(range.revision());
        out.tag(
                range.sort().target().ordinal()
                        + (range.sort().afterLimit() ? CommandTags.AFTER_LIMIT : 0));
        out.flag(range.sort().descending());
        out.flag(range.keysOnly());
        out.flag(range.countOnly());
        out.number(range.bounds().minModRevision());
        out.number(range.bounds().maxModRevision());
        out.number(range.bounds().minCreateRevision());
        out.number(range.bounds().maxCreateRevision());
    }

    private void comparison(TxnComparison comparison) {
        range(comparison.range());
        out.tag(comparison.relation().ordinal());
        switch (comparison.operand()) {
            case TxnComparison.Operand.Version(long version) ->
                    operand(CommandTags.VERSION, version);
            case TxnComparison.Operand.CreateRevision(long revision) ->
                    operand(CommandTags.CREATE_REVISION, revision);
            case TxnComparison.Operand.ModRevision(long revision) ->
                    operand(CommandTags.MOD_REVISION, revision);
            case TxnComparison.Operand.Lease(long id) -> operand(CommandTags.LEASE, id);
            case TxnComparison.Operand.Value(byte[] value) -> {
                out.tag(CommandTags.VALUE);
                out.bytes(value);
            }
        }
    }

    private void operand(int tag, long number) {
        out.tag(tag);
        out.number(number);
    }

    private void range(KeyRange range) {
        byte @Nullable [] end = range.end();
        out.bytes(range.start());
        out.flag(end == null);
        out.bytes(end == null ? EMPTY : end);
    }
}
