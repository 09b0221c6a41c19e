package dev.kaptan.exploration.property;

import dev.kaptan.exploration.judge.Step;
import dev.kaptan.exploration.manifest.OperatorManifests;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.observation.state.ObjectState;
import dev.kaptan.observation.timeline.ObjectFields;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What is known about an operator before any run. */
public final class Subject {
    /** The edits that are tried with a dry run, for each one that is wanted. */
    private static final int CANDIDATES_PER_EDIT = 10;

    /** The most fields of Pods that are checked for an effect, for each edit that is wanted. */
    private static final int FIELDS_PER_EDIT = 5;

    final OperatorManifests manifests;
    final boolean hasTest;
    final boolean hasRealPods;
    final CheckSelection selection;
    final List<Edit> chosenEdits = new ArrayList<>();
    final List<Edit> generatedEdits;
    final List<Edit> podFieldEdits;
    final List<Edit> breakingEdits;

    /**
     * @param hasTest whether the user's test replaces the generated scenarios
     * @throws UserException if there is nothing to explore
     */
    public Subject(
            OperatorManifests manifests,
            boolean hasTest,
            boolean hasRealPods,
            CheckSelection selection) {
        if (manifests.samples().isEmpty() && !hasTest) {
            throw new UserException(
                    "there is nothing to explore: give samples (--apply) or a test (--test)");
        }
        if (hasTest && !manifests.sequence().isEmpty()) {
            throw new UserException(
                    "a test replaces the generated scenarios, and with them the later versions of"
                            + " the samples (--then)");
        }
        this.manifests = manifests;
        this.hasTest = hasTest;
        this.hasRealPods = hasRealPods;
        this.selection = selection;
        manifests.sequence().forEach(this::choose);
        var generators =
                manifests.samples().stream()
                        .map(each -> new EditGenerator(each, manifests.schemaOf(each)))
                        .toList();
        var all = EditGenerator.interleaved(generators.stream().map(EditGenerator::edits).toList());
        generatedEdits = edits(all.stream(), CANDIDATES_PER_EDIT);
        podFieldEdits = edits(all.stream().filter(FieldEdit::setsPodField), FIELDS_PER_EDIT);
        breakingEdits = edits(generators.stream().flatMap(each -> each.breakages().stream()), 1);
    }

    private void choose(List<Manifest> next) {
        var previous = chosenEdits.isEmpty() ? null : chosenEdits.getLast();
        var before = previous == null ? manifests.samples() : previous.step().to();
        var files =
                next.stream()
                        .filter(each -> !before.contains(each))
                        .map(Manifest::source)
                        .distinct()
                        .collect(Collectors.joining(", "));
        chosenEdits.add(
                new Edit(
                        "then-" + (chosenEdits.size() + 1),
                        "applying " + (files.isEmpty() ? "the same samples" : files),
                        new Step.Apply(before, next),
                        previous,
                        null));
    }

    private List<Edit> edits(Stream<FieldEdit> fields, int perEdit) {
        return fields.limit((long) selection.edits() * perEdit)
                .map(each -> Edit.of(each, manifests.samples()))
                .toList();
    }

    public CheckSelection selection() {
        return selection;
    }

    /** Returns whether an {@link ObjectState#name} is that of a sample. */
    boolean isSample(String object) {
        return manifests.allSamples().stream()
                .anyMatch(each -> ObjectFields.describe(each.object()).equals(object));
    }
}
