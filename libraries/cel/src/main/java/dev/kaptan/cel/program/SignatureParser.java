package dev.kaptan.cel.program;

import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.TypeParamType;
import dev.kaptan.cel.library.FunctionLibrary.Declaration;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Parses function signatures such as {@code list(T).(int, int) list(T)}. */
final class SignatureParser {

    private final String text;
    private int position;

    private SignatureParser(String text) {
        this.text = text;
    }

    /** Returns one declaration per function, with all its overloads. */
    static List<CelFunctionDecl> functions(List<Declaration> declarations) {
        Map<String, List<CelOverloadDecl>> overloads = new LinkedHashMap<>();
        for (Declaration declaration : declarations) {
            overloads
                    .computeIfAbsent(declaration.function(), absent -> new ArrayList<>())
                    .add(overload(declaration));
        }
        return overloads.entrySet().stream()
                .map(each -> CelFunctionDecl.newFunctionDeclaration(each.getKey(), each.getValue()))
                .toList();
    }

    /** Returns the overload ID, which cost estimation uses to tell overloads apart. */
    static String id(String function, String signature) {
        return function + " " + signature;
    }

    private static CelOverloadDecl overload(Declaration declaration) {
        var signature = new SignatureParser(declaration.signature());
        var parameters = new ArrayList<CelType>();
        boolean member = signature.text.charAt(0) != '(';
        if (member) {
            parameters.add(signature.type());
            signature.expect('.');
        }
        parameters.addAll(signature.parameters());
        signature.expect(' ');
        CelType result = signature.type();
        String id = id(declaration.function(), declaration.signature());
        return member
                ? CelOverloadDecl.newMemberOverload(id, result, parameters)
                : CelOverloadDecl.newGlobalOverload(id, result, parameters);
    }

    private List<CelType> parameters() {
        var types = new ArrayList<CelType>();
        expect('(');
        while (text.charAt(position) != ')') {
            types.add(type());
            if (text.charAt(position) == ',') {
                expect(',');
                expect(' ');
            }
        }
        expect(')');
        return types;
    }

    private void expect(char unit) {
        if (text.charAt(position++) != unit) {
            throw new IllegalArgumentException(text + " is no signature");
        }
    }

    private CelType type() {
        int start = position;
        while (position < text.length() && isName(position)) {
            position++;
        }
        String name = text.substring(start, position);
        return switch (name) {
            case "list" -> ListType.create(parameters().getFirst());
            case "optional" -> OptionalType.create(parameters().getFirst());
            case "map" -> {
                List<CelType> types = parameters();
                yield MapType.create(types.get(0), types.get(1));
            }
            default -> simple(name);
        };
    }

    /**
     * Returns whether the character at the index is part of a type name. The dot in {@code
     * string.(int)} is not.
     */
    private boolean isName(int index) {
        char unit = text.charAt(index);
        return Character.isLetterOrDigit(unit)
                || unit == '_'
                || unit == '.' && text.charAt(index + 1) != '(';
    }

    /** Returns the named type. A single capital letter is a type parameter. */
    static CelType simple(String name) {
        return switch (name) {
            case "dyn" -> SimpleType.DYN;
            case "bool" -> SimpleType.BOOL;
            case "int" -> SimpleType.INT;
            case "uint" -> SimpleType.UINT;
            case "double" -> SimpleType.DOUBLE;
            case "string" -> SimpleType.STRING;
            case "bytes" -> SimpleType.BYTES;
            case "duration", "google.protobuf.Duration" -> SimpleType.DURATION;
            case "timestamp", "google.protobuf.Timestamp" -> SimpleType.TIMESTAMP;
            default -> name.length() == 1 ? TypeParamType.create(name) : OpaqueType.create(name);
        };
    }
}
