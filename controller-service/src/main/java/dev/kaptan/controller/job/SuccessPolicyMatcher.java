package dev.kaptan.controller.job;

import io.fabric8.kubernetes.api.model.batch.v1.SuccessPolicyRule;

import java.util.stream.IntStream;

/** Evaluates the {@code successPolicy} of an indexed Job (KEP-3998). */
final class SuccessPolicyMatcher {
    private SuccessPolicyMatcher() {}

    /** Returns the index of the first rule that is met, or -1. */
    static int match(JobSnapshot state, CompletionIndexes completed) {
        var policy = state.spec().getSuccessPolicy();
        if (policy == null || completed.count() == 0) {
            return -1;
        }
        var rules = policy.getRules();
        return IntStream.range(0, rules.size())
                .filter(i -> match(rules.get(i), completed, state.requiredCompletions()))
                .findFirst()
                .orElse(-1);
    }

    private static boolean match(
            SuccessPolicyRule rule, CompletionIndexes completed, int completions) {
        Integer count = rule.getSucceededCount();
        if (rule.getSucceededIndexes() == null) {
            return count != null && completed.count() >= count;
        }
        var desired = CompletionIndexes.parse(rule.getSucceededIndexes(), completions);
        int missing = desired.with(completed).count() - completed.count();
        return desired.count() - missing >= (count == null ? desired.count() : count);
    }
}
