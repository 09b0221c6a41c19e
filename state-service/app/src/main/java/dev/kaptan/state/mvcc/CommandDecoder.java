package dev.kaptan.state.mvcc;

import dev.kaptan.state.auth.AuthCodec;
import dev.kaptan.state.auth.Caller;
import dev.kaptan.state.codec.BytesReader;

import java.util.ArrayList;
import java.util.List;

/** Decodes the commands that {@link CommandEncoder} encodes. */
public final class CommandDecoder {

    private static final TxnComparison.Relation[] RELATIONS = TxnComparison.Relation.values();
    private static final RangeSort.SortTarget[] TARGETS = RangeSort.SortTarget.values();
    private static final Alarms.AlarmKind[] ALARMS = Alarms.AlarmKind.values();

    private final BytesReader in;

    public CommandDecoder(BytesReader in) {
        this.in = in;
    }

    public StoreCommand read() {
        int tag = in.tag();
        return switch (tag) {
            case CommandTags.COMPACT -> new StoreCommand.Compact(in.number());
            case CommandTags.LEASE_GRANT -> new StoreCommand.LeaseGrant(in.number(), in.number());
            case CommandTags.LEASE_REVOKE -> new StoreCommand.LeaseRevoke(in.number());
            case CommandTags.SET_ALARM ->
                    new StoreCommand.SetAlarm(
                            new Alarms.Alarm(in.number(), ALARMS[in.tag()]), in.flag());
            case CommandTags.CHANGE_AUTH -> new StoreCommand.ChangeAuth(AuthCodec.readChange(in));
            case CommandTags.ISSUE_TOKEN ->
                    new StoreCommand.IssueToken(in.text(), in.text(), in.number(), in.number());
            case CommandTags.CALLED_BY ->
                    new StoreCommand.WithCaller(new Caller(in.text(), in.number()), read());
            default -> {
                if (operation(tag) instanceof StoreCommand command) {
                    yield command;
                }
                throw new IllegalArgumentException("expected a command but found a read");
            }
        };
    }

    private KvOperation operation(int tag) {
        return switch (tag) {
            case CommandTags.PUT ->
                    new KvOperation.Put(
                            in.bytes(), in.bytes(), in.number(), in.flag(), in.flag(), in.flag());
            case CommandTags.DELETE -> new KvOperation.Delete(keyRange(), in.flag());
            case CommandTags.TXN -> new KvOperation.Txn(comparisons(), operations(), operations());
            case CommandTags.RANGE -> range();
            default -> throw new IllegalArgumentException("unknown command type " + tag);
        };
    }

    private List<KvOperation> operations() {
        var operations = new ArrayList<KvOperation>();
        for (long left = in.number(); left > 0; left--) {
            operations.add(operation(in.tag()));
        }
        return operations;
    }

    private List<TxnComparison> comparisons() {
        var comparisons = new ArrayList<TxnComparison>();
        for (long left = in.number(); left > 0; left--) {
            comparisons.add(new TxnComparison(keyRange(), RELATIONS[in.tag()], operand()));
        }
        return comparisons;
    }

    private TxnComparison.Operand operand() {
        int tag = in.tag();
        return switch (tag) {
            case CommandTags.VERSION -> new TxnComparison.Operand.Version(in.number());
            case CommandTags.CREATE_REVISION ->
                    new TxnComparison.Operand.CreateRevision(in.number());
            case CommandTags.MOD_REVISION -> new TxnComparison.Operand.ModRevision(in.number());
            case CommandTags.LEASE -> new TxnComparison.Operand.Lease(in.number());
            case CommandTags.VALUE -> new TxnComparison.Operand.Value(in.bytes());
            default -> throw new IllegalArgumentException("unknown operand type " + tag);
        };
    }

    private KvOperation.Range range() {
        return new KvOperation.Range(
                keyRange(),
                in.number(),
                in.number(),
                sort(),
                in.flag(),
                in.flag(),
                new KvOperation.RevisionBounds(in.number(), in.number(), in.number(), in.number()));
    }

    private RangeSort sort() {
        int tag = in.tag();
        var target = TARGETS[tag % CommandTags.AFTER_LIMIT];
        return new RangeSort(target, in.flag(), tag >= CommandTags.AFTER_LIMIT);
    }

    private KeyRange keyRange() {
        var start = in.bytes();
        boolean endless = in.flag();
        var end = in.bytes();
        return new KeyRange(start, endless ? null : end);
    }
}
