package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** A set of field paths, stored in {@code managedFields} as {@code fieldsV1}. */
final class FieldSet {

    static final FieldSet EMPTY = new FieldSet(new TreeSet<>(), new TreeMap<>());

    private static final String SELF = ".";

    private final SortedSet<PathElement> members;
    private final SortedMap<PathElement, FieldSet> children;

    private FieldSet(SortedSet<PathElement> members, SortedMap<PathElement, FieldSet> children) {
        this.members = members;
        this.children = children;
    }

    /** Collects paths while traversing an object. */
    static final class Builder {
        private final SortedSet<PathElement> members = new TreeSet<>();
        private final SortedMap<PathElement, Builder> children = new TreeMap<>();

        void add(PathElement element) {
            members.add(element);
        }

        Builder below(PathElement element) {
            return children.computeIfAbsent(element, missing -> new Builder());
        }

        void add(List<PathElement> path) {
            Builder place = this;
            for (PathElement element : path.subList(0, path.size() - 1)) {
                place = place.below(element);
            }
            place.add(path.getLast());
        }

        FieldSet build() {
            var built = new TreeMap<PathElement, FieldSet>();
            children.forEach((element, child) -> put(built, element, child.build()));
            return new FieldSet(members, built);
        }
    }

    private static void put(
            SortedMap<PathElement, FieldSet> target, PathElement element, FieldSet child) {
        if (!child.isEmpty()) {
            target.put(element, child);
        }
    }

    /** Creates a set from dotted field paths. */
    static FieldSet of(String... paths) {
        var builder = new Builder();
        for (String path : paths) {
            var elements = new ArrayList<PathElement>();
            for (String name : path.split("\\.")) {
                elements.add(PathElement.field(name));
            }
            builder.add(elements);
        }
        return builder.build();
    }

    /**
     * Parses a {@code fieldsV1} value.
     *
     * @throws IllegalArgumentException if a key is not a valid path element
     */
    static FieldSet fromJson(JsonNode fields) {
        var members = new TreeSet<PathElement>();
        var children = new TreeMap<PathElement, FieldSet>();
        for (var entry : fields.properties()) {
            if (!entry.getKey().equals(SELF)) {
                var element = new PathElement(entry.getKey());
                if (entry.getValue().isEmpty() || entry.getValue().has(SELF)) {
                    members.add(element);
                }
                put(children, element, fromJson(entry.getValue()));
            }
        }
        return new FieldSet(members, children);
    }

    ObjectNode toJson() {
        ObjectNode json = Json.object();
        var elements = new TreeSet<>(members);
        elements.addAll(children.keySet());
        for (PathElement element : elements) {
            ObjectNode entry = json.putObject(element.text());
            FieldSet child = children.get(element);
            if (child != null) {
                if (members.contains(element)) {
                    entry.putObject(SELF);
                }
                entry.setAll(child.toJson());
            }
        }
        return json;
    }

    boolean isEmpty() {
        return members.isEmpty() && children.isEmpty();
    }

    boolean has(PathElement element) {
        return members.contains(element);
    }

    /** Returns the paths below an element, relative to it. */
    FieldSet below(PathElement element) {
        return children.getOrDefault(element, EMPTY);
    }

    SortedSet<PathElement> parents() {
        return new TreeSet<>(children.keySet());
    }

    /**
     * Returns a copy with the paths below an element replaced.
     *
     * @param member whether the element itself belongs to the set
     */
    FieldSet with(PathElement element, boolean member, FieldSet below) {
        var all = new TreeSet<>(members);
        if (member) {
            all.add(element);
        }
        var others = new TreeMap<>(children);
        others.remove(element);
        put(others, element, below);
        return new FieldSet(all, others);
    }

    FieldSet union(FieldSet other) {
        var all = new TreeSet<>(members);
        all.addAll(other.members);
        var together = new TreeMap<>(children);
        other.children.forEach((element, child) -> together.merge(element, child, FieldSet::union));
        return new FieldSet(all, together);
    }

    FieldSet intersection(FieldSet other) {
        if (other.isEmpty()) {
            return EMPTY;
        }
        var both = new TreeSet<>(members);
        both.retainAll(other.members);
        var shared = new TreeMap<PathElement, FieldSet>();
        children.forEach(
                (element, child) -> put(shared, element, child.intersection(other.below(element))));
        return new FieldSet(both, shared);
    }

    /** Returns this set minus the other set's exact paths. Paths below them are kept. */
    FieldSet difference(FieldSet other) {
        return difference(other, false);
    }

    /** Returns this set minus the other set's paths and all paths below them. */
    FieldSet recursiveDifference(FieldSet other) {
        return difference(other, true);
    }

    private FieldSet difference(FieldSet other, boolean below) {
        if (other.isEmpty()) {
            return this;
        }
        var left = new TreeSet<>(members);
        left.removeAll(other.members);
        var rest = new TreeMap<PathElement, FieldSet>();
        children.forEach((element, child) -> {
            if (!below || !other.members.contains(element)) {
                put(rest, element, child.difference(other.below(element), below));
            }
        });
        return new FieldSet(left, rest);
    }

    /** Returns a copy that adds {@code more} to the top-level members and replaces the children. */
    FieldSet with(SortedSet<PathElement> more, SortedMap<PathElement, FieldSet> others) {
        var all = new TreeSet<>(members);
        all.addAll(more);
        return new FieldSet(all, others);
    }

    /** Calls the action for each path, parents first. */
    void forEach(Consumer<List<PathElement>> action) {
        walk(List.of(), action);
    }

    private void walk(List<PathElement> prefix, Consumer<List<PathElement>> action) {
        members.forEach(member -> action.accept(path(prefix, member)));
        children.forEach((element, child) -> child.walk(path(prefix, element), action));
    }

    private static List<PathElement> path(List<PathElement> prefix, PathElement last) {
        var path = new ArrayList<>(prefix);
        path.add(last);
        return path;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof FieldSet set
                && set.members.equals(members)
                && set.children.equals(children);
    }

    @Override
    public int hashCode() {
        return members.hashCode() * 31 + children.hashCode();
    }

    @Override
    public String toString() {
        return toJson().toString();
    }
}
