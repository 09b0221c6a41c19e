package dev.kaptan.api.engine.endpoints.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.endpoints.output.OutputFormat.Syntax;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/** A list response in YAML or in another view, such as a table. */
final class TranscodedListContent extends LazyListContent {

    private static final String NO_JSON_ITEMS = "[]}";
    private static final String NO_YAML_ITEMS = " []\n";

    private final ObjectNode shell;
    private final Function<CachedObject, ObjectNode> item;
    private final Syntax syntax;

    /**
     * Creates the response.
     *
     * @param shell the list object, with an empty items array as its last field
     * @param objects the objects to list; at least one
     * @param item converts an object to its list item
     */
    TranscodedListContent(
            ObjectNode shell,
            List<CachedObject> objects,
            Function<CachedObject, ObjectNode> item,
            Syntax syntax) {
        super(objects);
        this.shell = shell;
        this.item = item;
        this.syntax = syntax;
    }

    @Override
    List<byte[]> encode() {
        return syntax == Syntax.YAML ? yaml() : json();
    }

    private List<byte[]> json() {
        var chunks = new ArrayList<byte[]>();
        chunks.add(without(Json.bytes(shell), NO_JSON_ITEMS, "["));
        forEachObject(object -> {
            if (chunks.size() > 1) {
                chunks.add(new byte[] {','});
            }
            chunks.add(Json.bytes(item.apply(object)));
        });
        chunks.add(new byte[] {']', '}'});
        return chunks;
    }

    private List<byte[]> yaml() {
        var chunks = new ArrayList<byte[]>();
        chunks.add(without(Yaml.bytes(shell), NO_YAML_ITEMS, "\n"));
        forEachObject(object -> chunks.add(sequenceItem(Yaml.bytes(item.apply(object)))));
        return chunks;
    }

    private static byte[] without(byte[] text, String end, String instead) {
        byte[] kept = Arrays.copyOf(text, text.length - end.length());
        return (new String(kept, UTF_8) + instead).getBytes(UTF_8);
    }

    /** Indents a YAML mapping by two columns to make it an item of a YAML sequence. */
    private static byte[] sequenceItem(byte[] mapping) {
        String text = new String(mapping, UTF_8);
        return ("- " + text.replaceAll("\n(?=[^\n])", "\n  ")).getBytes(UTF_8);
    }
}
