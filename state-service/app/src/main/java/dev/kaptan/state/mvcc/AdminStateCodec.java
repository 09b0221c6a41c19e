package dev.kaptan.state.mvcc;

import dev.kaptan.state.auth.AuthCodec;
import dev.kaptan.state.codec.BytesReader;
import dev.kaptan.state.codec.BytesWriter;

/** Encodes the store's users, roles and alarms for snapshots and database tables. */
final class AdminStateCodec {

    private static final Alarms.AlarmKind[] KINDS = Alarms.AlarmKind.values();

    private AdminStateCodec() {}

    static byte[] encode(MvccState state) {
        var out = new BytesWriter(256);
        AuthCodec.write(state.auth(), out);
        var alarms = state.alarms().sorted();
        out.number(alarms.size());
        for (var alarm : alarms) {
            out.number(alarm.member());
            out.tag(alarm.kind().ordinal());
        }
        return out.toByteArray();
    }

    /** Returns the state with its users, roles and alarms replaced by the decoded ones. */
    static MvccState decode(MvccState state, byte[] encoded) {
        var in = new BytesReader(encoded);
        var auth = AuthCodec.readState(in);
        var alarms = Alarms.NONE;
        for (long left = in.number(); left > 0; left--) {
            alarms = alarms.with(new Alarms.Alarm(in.number(), KINDS[in.tag()]));
        }
        return state.with(auth).with(alarms);
    }
}
