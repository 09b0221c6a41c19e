package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.Test;

class TableBookmarkTest {

    @Test
    void theBookmarkOfEveryKindHasARowThatEndsTheInitialEvents() throws InterruptedException {
        try (var server = new TestServer()) {
            for (var kind : BuiltInKinds.kinds().all()) {
                if (kind.storagePath().isEmpty() || !kind.verbs().contains("watch")) {
                    continue;
                }
                String path =
                        (kind.group().isEmpty() ? "/api/" : "/apis/")
                                + kind.apiVersion()
                                + "/"
                                + kind.plural()
                                + "?watch=true&labelSelector=none&sendInitialEvents=true&allowWatchBookmarks=true&resourceVersionMatch=NotOlderThan";
                try (var watch =
                        new BackgroundWatch(
                                server, path, "application/json;as=Table;v=v1;g=meta.k8s.io")) {
                    assertThat(Json.objectsAt(watch.next(), "object", "rows"))
                            .as(kind.kind())
                            .extracting(row ->
                                    Json.text(
                                            row,
                                            "object",
                                            "metadata",
                                            "annotations",
                                            "k8s.io/initial-events-end"))
                            .containsExactly("true");
                }
            }
        }
    }
}
