package dev.kaptan.api.engine.endpoints.output;

import dev.kaptan.api.engine.endpoints.output.OutputFormat.Syntax;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import static java.nio.charset.StandardCharsets.UTF_8;


import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/** A list in another view, or in YAML. */
final class TranscodedListContent extends LazyListContent {

    private static final String NO_JSON_ITEMS = "[]}";
    private static final String NO_YAML_ITEMS = " []\n";

    private final ObjectNode shell;
    private final UnaryOperator<ObjectNode> item;
    private final Syntax syntax;

    /**
     * @param shell the list without items; its last field is the empty array for them
     * @param objects at least one
     * @param item what stands in the list for an object
     */
    TranscodedListContent(
            ObjectNode shell,
            List<CachedObject> objects,
            UnaryOperator<ObjectNode> item,
            Syntax syntax) {
        super(objects);
        this.shell = shell;
        this.item = item;
        this.syntax = syntax;
    }

    @Override
    List<byte[]> make() {
        return syntax == Syntax.YAML ? yaml() : json();
    }

    private List<byte[]> json() {
        var made = new ArrayList<byte[]>();
        made.add(without(Json.bytes(shell), NO_JSON_ITEMS, "["));
        forEachObject(object -> {
            if (made.size() > 1) {
                made.add(new byte[] {','});
            }
            made.add(Json.bytes(item.apply(object.tree())));
        });
        made.add(new byte[] {']', '}'});
        return made;
    }

    private List<byte[]> yaml() {
        var made = new ArrayList<byte[]>();
        made.add(without(Yaml.bytes(shell), NO_YAML_ITEMS, "\n"));
        forEachObject(object -> made.add(sequenceItem(Yaml.bytes(item.apply(object.tree())))));
        return made;
    }

    private static byte[] without(byte[] text, String end, String instead) {
        byte[] kept = Arrays.copyOf(text, text.length - end.length());
        return (new String(kept, UTF_8) + instead).getBytes(UTF_8);
    }

    /** A block mapping as an item of a block sequence: two columns further to the right. */
    private static byte[] sequenceItem(byte[] mapping) {
        String text = new String(mapping, UTF_8);
        return ("- " + text.replaceAll("\n(?=[^\n])", "\n  ")).getBytes(UTF_8);
    }
}
