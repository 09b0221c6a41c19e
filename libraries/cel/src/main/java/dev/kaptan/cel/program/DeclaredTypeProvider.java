package dev.kaptan.cel.program;

import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableMap;

import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;
import dev.cel.common.types.StructTypeReference;
import dev.kaptan.cel.type.DeclaredType;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Provides the declared object types to the type checker, by name. */
final class DeclaredTypeProvider implements CelTypeProvider {

    private final ImmutableMap<String, CelType> objects;

    DeclaredTypeProvider(Map<String, CelType> objects) {
        this.objects = ImmutableMap.copyOf(objects);
    }

    /** Converts a declared type to the checker's type and adds its object types to the map. */
    static CelType of(DeclaredType type, Map<String, CelType> objects) {
        return switch (type.kind()) {
            case DYNAMIC -> SimpleType.DYN;
            case SCALAR, NAMED -> SignatureParser.simple(type.name());
            case LIST -> ListType.create(of(element(type), objects));
            case MAP -> MapType.create(SimpleType.STRING, of(element(type), objects));
            case OPTIONAL -> OptionalType.create(of(element(type), objects));
            case OBJECT -> object(type, objects);
        };
    }

    private static DeclaredType element(DeclaredType type) {
        return Objects.requireNonNull(type.element());
    }

    private static CelType object(DeclaredType type, Map<String, CelType> objects) {
        if (!objects.containsKey(type.name())) {
            var types = ImmutableMap.<String, CelType>builder();
            type.fields().forEach((name, field) -> types.put(name, of(field, objects)));
            ImmutableMap<String, CelType> fields = types.buildOrThrow();
            objects.put(
                    type.name(),
                    StructType.create(
                            type.name(),
                            fields.keySet(),
                            field -> Optional.ofNullable(fields.get(field))));
        }
        return StructTypeReference.create(type.name());
    }

    @Override
    public ImmutableCollection<CelType> types() {
        return objects.values();
    }

    @Override
    public Optional<CelType> findType(String name) {
        return Optional.ofNullable(objects.get(name));
    }
}
