package dev.kaptan.state.ratis;

import dev.kaptan.state.codec.BytesReader;
import dev.kaptan.state.codec.BytesWriter;

import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Member details that the Raft configuration lacks: names, client URLs, and members that were added
 * but have not started. Replicated through internal log entries.
 */
record MemberRoster(SortedMap<String, RosterEntry> entries) {

    static final MemberRoster EMPTY = new MemberRoster(new TreeMap<>());

    /**
     * One member's details.
     *
     * @param name its name, or null until it has started
     * @param address its peer address, or null for an initial member
     * @param learner whether it was added as a learner
     */
    record RosterEntry(
            @Nullable String name,
            @Nullable String address,
            boolean learner,
            List<String> clientUrls) {}

    @Nullable RosterEntry of(RaftPeerId peer) {
        return entries.get(peer.toString());
    }

    MemberRoster with(RaftPeerId peer, RosterEntry entry) {
        var changed = new TreeMap<>(entries);
        changed.put(peer.toString(), entry);
        return new MemberRoster(changed);
    }

    MemberRoster without(RaftPeerId peer) {
        var changed = new TreeMap<>(entries);
        changed.remove(peer.toString());
        return new MemberRoster(changed);
    }

    void write(BytesWriter out) {
        out.number(entries.size());
        entries.forEach((peer, entry) -> {
            out.text(peer);
            write(out, entry);
        });
    }

    static MemberRoster read(BytesReader in) {
        var entries = new TreeMap<String, RosterEntry>();
        for (long left = in.number(); left > 0; left--) {
            entries.put(in.text(), readEntry(in));
        }
        return new MemberRoster(entries);
    }

    static void write(BytesWriter out, RosterEntry entry) {
        out.optionalText(entry.name);
        out.optionalText(entry.address);
        out.flag(entry.learner);
        out.number(entry.clientUrls.size());
        entry.clientUrls.forEach(out::text);
    }

    static RosterEntry readEntry(BytesReader in) {
        var name = in.optionalText();
        var address = in.optionalText();
        boolean learner = in.flag();
        var urls = new ArrayList<String>();
        for (long left = in.number(); left > 0; left--) {
            urls.add(in.text());
        }
        return new RosterEntry(name, address, learner, List.copyOf(urls));
    }
}
