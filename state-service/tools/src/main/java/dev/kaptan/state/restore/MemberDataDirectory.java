package dev.kaptan.state.restore;

import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.ratis.OfflineLogReader;
import dev.kaptan.state.store.StoreStateMachine;

import java.io.IOException;
import java.nio.file.Path;

/** The data directory of a stopped store member, such as the last survivor of a cluster. */
public record MemberDataDirectory(Path directory) {

    /**
     * Rebuilds the store from the member's snapshot and every entry in its log.
     *
     * @throws IOException if the directory is in use, holds no member data or is corrupt
     */
    public MvccStore read() throws IOException {
        var stateMachine = new StoreStateMachine();
        OfflineLogReader.replay(directory, stateMachine);
        return stateMachine.store();
    }
}
