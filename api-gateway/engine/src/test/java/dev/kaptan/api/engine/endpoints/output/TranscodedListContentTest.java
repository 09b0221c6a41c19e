package dev.kaptan.api.engine.endpoints.output;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.endpoints.output.OutputFormat.Syntax;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.cache.SelectableFieldIndex;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import tools.jackson.databind.node.ObjectNode;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** Verifies that encoding a list item by item gives the same result as encoding it in one piece. */
@Isolated
class TranscodedListContentTest {

    private static final String ITEM =
            "{\"kind\":\"ConfigMap\",\"metadata\":{\"resourceVersion\":\"7\",\"name\":\"a\"},\"data\":%s}";
    private static final List<String> DATA =
            List.of(
                    "{}",
                    "{\"text\":\"one\\n\\n  two\\n\\nthree\\n\"}",
                    "{\"text\":\"\\n  starts late\\n- like: an item\",\"b\":[1,{\"c\":[]}]}",
                    "{\"text\":\"trailing \\n \\n\\n\",\"tab\":\"\\ta\\r\\n\",\"empty\":\"\"}");

    private static ObjectNode shell() {
        ObjectNode list = Json.object().put("kind", "ConfigMapList");
        list.putObject("metadata").put("resourceVersion", "9");
        list.putArray("items");
        return list;
    }

    private static CachedObject cached(ObjectNode object) {
        return CachedObject.of(
                new SelectableFieldIndex(List.of()), "/a", 7, Json.bytes(object), object);
    }

    private static byte[] encode(List<ObjectNode> objects, Syntax syntax) throws IOException {
        var cached = objects.stream().map(TranscodedListContentTest::cached).toList();
        var content = new TranscodedListContent(shell(), cached, CachedObject::tree, syntax);
        var out = new ByteArrayOutputStream();
        content.writeTo(out);
        assertThat(content.length()).isEqualTo(out.size());
        return out.toByteArray();
    }

    @Test
    void matchesWholeListEncodingInJsonAndYaml() throws IOException {
        var objects =
                DATA.stream()
                        .map(data -> Json.parseObject(ITEM.formatted(data).getBytes(UTF_8)))
                        .toList();
        ObjectNode whole = shell();
        objects.forEach(object -> whole.withArray("items").add(object));
        assertThat(encode(objects, Syntax.JSON)).isEqualTo(Json.bytes(whole));
        byte[] yaml = encode(objects, Syntax.YAML);
        assertThat(Yaml.parse(yaml)).isEqualTo(whole);
        assertThat(new String(yaml, UTF_8)).isEqualTo(new String(Yaml.bytes(whole), UTF_8));
    }

    /** Only as many virtual threads run at a time as there are CPUs. */
    @ParameterizedTest
    @EnumSource(names = {"JSON", "YAML"})
    void letsOtherThreadsRunWhileEncoding(Syntax syntax) throws Exception {
        int processors = Runtime.getRuntime().availableProcessors();
        var object = Json.parseObject(ITEM.formatted("{}").getBytes(UTF_8));
        var objects = Collections.nCopies(5_000, cached(object));
        var begun = new CountDownLatch(processors);
        var ended = new AtomicInteger();
        var another = new CountDownLatch(1);
        var lists = new ArrayList<Thread>();
        for (int i = 0; i < processors; i++) {
            var first = new AtomicBoolean(true);
            UnaryOperator<ObjectNode> slow =
                    each -> {
                        if (first.getAndSet(false)) {
                            begun.countDown();
                        }
                        computeForAMillisecondUntil(another);
                        return each;
                    };
            var content =
                    new TranscodedListContent(
                            shell(), objects, slow.compose(CachedObject::tree), syntax);
            lists.add(
                    Thread.startVirtualThread(() -> {
                        content.length();
                        ended.incrementAndGet();
                    }));
        }
        begun.await();
        var endedBefore = new AtomicInteger(-1);
        Thread.startVirtualThread(() -> endedBefore.set(ended.get())).join();
        another.countDown();
        assertThat(endedBefore).hasValue(0);
        for (var list : lists) {
            list.join();
        }
    }

    /**
     * Simulates slow encoding until another thread has run; otherwise the lists would take seconds.
     */
    private static void computeForAMillisecondUntil(CountDownLatch another) {
        long end = System.nanoTime() + 1_000_000;
        while (another.getCount() > 0 && System.nanoTime() < end) {
            Thread.onSpinWait();
        }
    }
}
