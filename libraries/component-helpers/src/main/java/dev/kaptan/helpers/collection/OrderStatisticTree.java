package dev.kaptan.helpers.collection;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * An immutable sorted map that stores the size of every subtree. Ranges are counted in O(log n),
 * and readers get a consistent view of any revision without locking.
 *
 * <p>It is a weight-balanced tree with the parameters (3, 2) that Hirai and Yamamoto proved correct
 * ("Balancing weight-balanced trees", JFP 2011). An update copies the path to the root, about 32
 * bytes per level.
 */
public final class OrderStatisticTree<K, V> {

    private static final int DELTA = 3;
    private static final int RATIO = 2;

    private record Node<K, V>(
            K key, V value, @Nullable Node<K, V> left, @Nullable Node<K, V> right, int size) {}

    private final Comparator<K> order;
    private final @Nullable Node<K, V> root;

    private OrderStatisticTree(Comparator<K> order, @Nullable Node<K, V> root) {
        this.order = order;
        this.root = root;
    }

    public static <K, V> OrderStatisticTree<K, V> empty(Comparator<K> order) {
        return new OrderStatisticTree<>(order, null);
    }

    /** Builds a balanced tree in O(n) from keys in ascending order. */
    public static <K, V> OrderStatisticTree<K, V> ofSorted(
            Comparator<K> order, List<K> keys, List<V> values) {
        return new OrderStatisticTree<>(order, build(keys, values, 0, keys.size()));
    }

    public int size() {
        return size(root);
    }

    /** Returns the number of nodes on the longest path from the root. */
    int depth() {
        return depth(root);
    }

    public @Nullable V get(K key) {
        var node = root;
        while (node != null) {
            int side = order.compare(key, node.key);
            if (side == 0) {
                return node.value;
            }
            node = side < 0 ? node.left : node.right;
        }
        return null;
    }

    public OrderStatisticTree<K, V> put(K key, V value) {
        return new OrderStatisticTree<>(order, put(root, key, value));
    }

    public OrderStatisticTree<K, V> remove(K key) {
        var changed = remove(root, key);
        return changed == root ? this : new OrderStatisticTree<>(order, changed);
    }

    /**
     * Counts the keys from {@code from} (inclusive) to {@code to} (exclusive, or null for no
     * limit).
     */
    public int count(K from, @Nullable K to) {
        return Math.max(0, (to == null ? size() : rank(to)) - rank(from));
    }

    /** Returns all values in key order. */
    public List<V> values() {
        var values = new ArrayList<V>(size());
        visit(root, null, null, values::add);
        return values;
    }

    /**
     * Visits values in key order, from {@code from} (inclusive) to {@code to} (exclusive, or null
     * for no limit), until the visitor returns false.
     */
    public void visit(K from, @Nullable K to, Predicate<V> visitor) {
        visit(root, from, to, visitor);
    }

    /** Returns the number of keys less than {@code key}. */
    private int rank(K key) {
        int below = 0;
        var node = root;
        while (node != null) {
            if (order.compare(key, node.key) <= 0) {
                node = node.left;
            } else {
                below += size(node.left) + 1;
                node = node.right;
            }
        }
        return below;
    }

    private boolean visit(
            @Nullable Node<K, V> node, @Nullable K from, @Nullable K to, Predicate<V> visitor) {
        if (node == null) {
            return true;
        }
        boolean afterStart = from == null || order.compare(node.key, from) >= 0;
        boolean beforeEnd = to == null || order.compare(node.key, to) < 0;
        return (!afterStart || visit(node.left, from, to, visitor))
                && (!afterStart || !beforeEnd || visitor.test(node.value))
                && (!beforeEnd || visit(node.right, from, to, visitor));
    }

    private Node<K, V> put(@Nullable Node<K, V> node, K key, V value) {
        if (node == null) {
            return new Node<>(key, value, null, null, 1);
        }
        int side = order.compare(key, node.key);
        if (side == 0) {
            return new Node<>(node.key, value, node.left, node.right, node.size);
        }
        return side < 0
                ? balance(node, put(node.left, key, value), node.right)
                : balance(node, node.left, put(node.right, key, value));
    }

    private @Nullable Node<K, V> remove(@Nullable Node<K, V> node, K key) {
        if (node == null) {
            return null;
        }
        int side = order.compare(key, node.key);
        if (side == 0) {
            return join(node.left, node.right);
        }
        if (side < 0) {
            var left = remove(node.left, key);
            return left == node.left ? node : balance(node, left, node.right);
        }
        var right = remove(node.right, key);
        return right == node.right ? node : balance(node, node.left, right);
    }

    /** Joins two trees. Every key of the first must be less than every key of the second. */
    private @Nullable Node<K, V> join(@Nullable Node<K, V> left, @Nullable Node<K, V> right) {
        if (left == null || right == null) {
            return left == null ? right : left;
        }
        if (left.size > right.size) {
            var last = left;
            while (last.right != null) {
                last = last.right;
            }
            return balance(last, remove(left, last.key), right);
        }
        var first = right;
        while (first.left != null) {
            first = first.left;
        }
        return balance(first, left, remove(right, first.key));
    }

    private static <K, V> Node<K, V> balance(
            Node<K, V> middle, @Nullable Node<K, V> left, @Nullable Node<K, V> right) {
        if (right != null && weight(right) > DELTA * weight(left)) {
            return rotateLeft(middle, left, right);
        }
        if (left != null && weight(left) > DELTA * weight(right)) {
            return rotateRight(middle, left, right);
        }
        return node(middle, left, right);
    }

    private static <K, V> Node<K, V> rotateLeft(
            Node<K, V> middle, @Nullable Node<K, V> left, Node<K, V> right) {
        var inner = right.left;
        if (inner == null || weight(inner) < RATIO * weight(right.right)) {
            return node(right, node(middle, left, inner), right.right);
        }
        return node(inner, node(middle, left, inner.left), node(right, inner.right, right.right));
    }

    private static <K, V> Node<K, V> rotateRight(
            Node<K, V> middle, Node<K, V> left, @Nullable Node<K, V> right) {
        var inner = left.right;
        if (inner == null || weight(inner) < RATIO * weight(left.left)) {
            return node(left, left.left, node(middle, inner, right));
        }
        return node(inner, node(left, left.left, inner.left), node(middle, inner.right, right));
    }

    private static <K, V> Node<K, V> node(
            Node<K, V> entry, @Nullable Node<K, V> left, @Nullable Node<K, V> right) {
        return new Node<>(entry.key, entry.value, left, right, size(left) + size(right) + 1);
    }

    private static <K, V> @Nullable Node<K, V> build(
            List<K> keys, List<V> values, int from, int to) {
        if (from == to) {
            return null;
        }
        int middle = (from + to) >>> 1;
        return new Node<>(
                keys.get(middle),
                values.get(middle),
                build(keys, values, from, middle),
                build(keys, values, middle + 1, to),
                to - from);
    }

    private static int size(@Nullable Node<?, ?> node) {
        return node == null ? 0 : node.size;
    }

    private static int depth(@Nullable Node<?, ?> node) {
        return node == null ? 0 : 1 + Math.max(depth(node.left), depth(node.right));
    }

    private static int weight(@Nullable Node<?, ?> node) {
        return size(node) + 1;
    }
}
