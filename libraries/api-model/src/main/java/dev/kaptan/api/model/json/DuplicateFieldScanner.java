package dev.kaptan.api.model.json;

import dev.kaptan.api.model.json.Json.FlaggedField;

import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds duplicate fields, and fields at given paths, in one pass over the JSON tokens. */
final class DuplicateFieldScanner {

    private static final class ContainerFrame {
        final String path;
        final boolean array;
        final Set<String> names = new HashSet<>();
        int index = -1;
        String field = "";

        ContainerFrame(String path, boolean array) {
            this.path = path;
            this.array = array;
        }

        String child() {
            if (array) {
                return path + "[" + index + "]";
            }
            return path.isEmpty() ? field : path + "." + field;
        }
    }

    private final Deque<ContainerFrame> frames = new ArrayDeque<>();
    private final List<FlaggedField> found = new ArrayList<>();
    private final Set<String> paths;

    private DuplicateFieldScanner(Set<String> paths) {
        this.paths = paths;
    }

    static List<FlaggedField> scan(JsonParser parser, Set<String> paths) {
        var scan = new DuplicateFieldScanner(paths);
        for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
            scan.accept(token, parser);
        }
        return scan.found;
    }

    private void accept(JsonToken token, JsonParser parser) {
        switch (token) {
            case PROPERTY_NAME -> field(parser.currentName());
            case START_OBJECT, START_ARRAY -> open(token == JsonToken.START_ARRAY);
            case END_OBJECT, END_ARRAY -> frames.pop();
            default -> element();
        }
    }

    private void field(String name) {
        ContainerFrame frame = frames.element();
        frame.field = name;
        boolean repeated = !frame.names.add(name);
        if (repeated || !paths.isEmpty() && paths.contains(frame.child())) {
            found.add(new FlaggedField(frame.child(), repeated));
        }
    }

    private void open(boolean array) {
        element();
        ContainerFrame parent = frames.peek();
        frames.push(new ContainerFrame(parent == null ? "" : parent.child(), array));
    }

    private void element() {
        ContainerFrame frame = frames.peek();
        if (frame != null && frame.array) {
            frame.index++;
        }
    }
}
