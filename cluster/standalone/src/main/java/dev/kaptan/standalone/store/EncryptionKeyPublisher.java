package dev.kaptan.standalone.store;

import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.standalone.pki.EncryptionKeyFile;
import dev.kaptan.standalone.pki.SharedEncryptionKeys;
import dev.kaptan.standalone.store.members.StoreMembershipClient.Member;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Changes the encryption configuration on all control plane nodes. A change fails if another
 * instance has published one since this instance was created.
 */
public final class EncryptionKeyPublisher {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final SharedEncryptionKeys keys;
    private final Supplier<List<Member>> members;
    private final Duration timeout;
    private long revision;

    /**
     * @param timeout how long the nodes may take to save each configuration
     */
    public EncryptionKeyPublisher(
            SharedEncryptionKeys keys, Supplier<List<Member>> members, Duration timeout) {
        this.keys = keys;
        this.members = members;
        this.timeout = timeout;
        this.revision = keys.revision();
    }

    /**
     * Applies a change to this node's configuration on all nodes. New keys are first added for
     * reading, so no node writes with a key that another node lacks.
     *
     * @throws UserException if this node has an older copy, or a node does not save the change in
     *     time
     */
    public void change(UnaryOperator<String> change) throws IOException, InterruptedException {
        var before = new EncryptionKeyFile(keys.layout().encryptionConfig()).text();
        if (keys.isOutdated(before)) {
            throw new UserException(
                    keys.layout().encryptionConfig()
                            + " lacks the key that the other control plane nodes use: run this"
                            + " command on one of them");
        }
        var after = change.apply(before);
        var added = EncryptionConfigEditor.keyNamesIn(after);
        added.removeAll(EncryptionConfigEditor.keyNamesIn(before));
        if (!added.isEmpty()) {
            publish(EncryptionConfigEditor.withKeysOf(before, after, added));
        }
        publish(after);
    }

    private void publish(String config) throws IOException, InterruptedException {
        revision = keys.publish(config, revision);
        awaitAllNodes();
    }

    /**
     * Waits until every node has saved the published configuration.
     *
     * @throws UserException if one does not in time
     */
    public void awaitAllNodes() throws InterruptedException {
        var deadline = Deadline.in(timeout);
        while (true) {
            var behind =
                    members.get().stream()
                            .filter(each ->
                                    each.hasStarted() && keys.revisionOf(each.id()) < revision)
                            .map(Member::name)
                            .toList();
            if (behind.isEmpty()) {
                return;
            }
            if (!deadline.pause(POLL_INTERVAL)) {
                throw new UserException(
                        "the keys have not reached %s: start or remove that control plane node, then try again"
                                .formatted(String.join(" and ", behind)));
            }
        }
    }
}
