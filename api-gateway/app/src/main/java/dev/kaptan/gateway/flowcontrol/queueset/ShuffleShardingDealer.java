package dev.kaptan.gateway.flowcontrol.queueset;

/** Deals queues to flows. */
final class ShuffleShardingDealer {

    private ShuffleShardingDealer() {}

    /**
     * Distinct numbers below {@code deck} that the flow alone decides. Each draw counts only the
     * cards that are still there, so that all hands are equally likely.
     */
    static int[] deal(long flow, int deck, int size) {
        var hand = new int[size];
        var sorted = new int[size];
        long entropy = flow >>> 1;
        for (int dealt = 0; dealt < size; dealt++) {
            int left = deck - dealt;
            int card = (int) (entropy % left);
            entropy /= left;
            int at = 0;
            while (at < dealt && sorted[at] <= card) {
                card++;
                at++;
            }
            System.arraycopy(sorted, at, sorted, at + 1, dealt - at);
            sorted[at] = card;
            hand[dealt] = card;
        }
        return hand;
    }
}
