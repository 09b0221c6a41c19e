package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import java.util.List;
import java.util.stream.Stream;

/** Validates a CRD's requested names ({@code spec.names}) and accepted names. */
final class CrdNamesValidation {

    private CrdNamesValidation() {}

    static void validateRequired(Field names) {
        Stream.of("plural", "singular", "kind", "listKind")
                .forEach(name -> names.get(name).require());
    }

    /** Validates {@code spec.names} or {@code status.acceptedNames}. */
    static void validate(Field names) {
        names.get("plural").checkIfNotEmpty(CrdNamesValidation::label);
        names.get("singular").checkIfNotEmpty(CrdNamesValidation::label);
        Field kind = names.get("kind");
        Field listKind = names.get("listKind");
        kind.checkIfNotEmpty(NameValidation::kind);
        listKind.checkIfNotEmpty(NameValidation::kind);
        names.get("shortNames").items().forEach(name -> name.check(CrdNamesValidation::label));
        listKind.invalidIf(
                !kind.isEmpty() && listKind.is(kind.text()),
                "kind and listKind may not be the same");
        names.get("categories").items().forEach(name -> name.check(CrdNamesValidation::label));
    }

    /** Returns the errors of a DNS-1035 label, joined into one. */
    static List<String> label(String name) {
        List<String> wrong = NameValidation.dns1035Label(name);
        return wrong.isEmpty() ? wrong : List.of(String.join(",", wrong));
    }
}
