package dev.kaptan.api.model.json;

import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;

import tools.jackson.core.StreamReadConstraints;

import java.util.BitSet;

/**
 * Replaces the tabs that separate YAML tokens, which upstream's parser accepts and SnakeYAML does
 * not. Tabs in scalars are content, and tabs that indent a block stay an error.
 */
final class YamlTabs {

    private final BitSet inScalar = new BitSet();
    private final BitSet inFlow = new BitSet();
    private int depth;
    private int flowDepth;
    private int flowStart;

    private YamlTabs() {}

    static String toSpaces(String yaml, LoadSettings settings) {
        var tabs = new YamlTabs();
        // Without any tab, the document has the same tokens at the same positions.
        for (Event event : new Parse(settings).parseString(yaml.replace('\t', ' '))) {
            tabs.locate(event);
            if (event.getEventId() == Event.ID.DocumentEnd) {
                break;
            }
        }
        return tabs.replace(yaml.codePoints().toArray());
    }

    private void locate(Event event) {
        int start = event.getStartMark().orElseThrow().getIndex();
        int end = event.getEndMark().orElseThrow().getIndex();
        if (event instanceof ScalarEvent) {
            inScalar.set(start, end);
        } else if (event instanceof CollectionStartEvent collection) {
            if (++depth > StreamReadConstraints.DEFAULT_MAX_DEPTH) {
                throw MalformedBodyException.of("exceeded max depth of " + (depth - 1));
            }
            if (collection.getFlowStyle() == FlowStyle.FLOW && flowDepth++ == 0) {
                flowStart = start;
            }
        } else if (event instanceof CollectionEndEvent) {
            depth--;
            if (flowDepth > 0 && --flowDepth == 0) {
                inFlow.set(flowStart, end);
            }
        }
    }

    private String replace(int[] text) {
        boolean indentation = true;
        for (int i = 0; i < text.length; i++) {
            if (text[i] != '\t') {
                indentation =
                        text[i] == '\n' || (indentation && (text[i] == ' ' || text[i] == '-'));
            } else if (!inScalar.get(i) && (inFlow.get(i) || !indentation)) {
                text[i] = ' ';
            }
        }
        return new String(text, 0, text.length);
    }
}
