package raft.protocol;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** JSON without fractions. A value is null, a Boolean, a Long, a String, a List or a Map. */
final class Json {
    private final String text;
    private int position;

    private Json(String text) {
        this.text = text;
    }

    static Object parse(String text) {
        return new Json(text).readValue();
    }

    static String format(Object value) {
        var out = new StringBuilder();
        write(value, out);
        return out.toString();
    }

    private static void write(Object value, StringBuilder out) {
        String separator = "";
        if (value instanceof String string) {
            writeString(string, out);
        } else if (value instanceof List<?> values) {
            out.append('[');
            for (Object each : values) {
                write(each, out.append(separator));
                separator = ",";
            }
            out.append(']');
        } else if (value instanceof Map<?, ?> fields) {
            out.append('{');
            for (var field : fields.entrySet()) {
                writeString(field.getKey().toString(), out.append(separator));
                write(field.getValue(), out.append(':'));
                separator = ",";
            }
            out.append('}');
        } else {
            out.append(value);
        }
    }

    private static void writeString(String string, StringBuilder out) {
        out.append('"');
        for (char c : string.toCharArray()) {
            if (c < ' ') {
                out.append(String.format("\\u%04x", (int) c));
            } else {
                out.append(c == '"' || c == '\\' ? "\\" : "").append(c);
            }
        }
        out.append('"');
    }

    private Object readValue() {
        if (accept("\"")) {
            return readString();
        } else if (accept("{")) {
            return readObject();
        } else if (accept("[")) {
            return readArray();
        } else if (accept("true")) {
            return true;
        } else if (accept("false")) {
            return false;
        } else if (accept("null")) {
            return null;
        }
        int start = position;
        while (position < text.length() && "-0123456789".indexOf(text.charAt(position)) >= 0) {
            position++;
        }
        return Long.parseLong(text, start, position, 10);
    }

    private List<Object> readArray() {
        var values = new ArrayList<>();
        while (!accept("]")) {
            if (!values.isEmpty()) {
                expect(",");
            }
            values.add(readValue());
        }
        return values;
    }

    private Map<String, Object> readObject() {
        var fields = new LinkedHashMap<String, Object>();
        while (!accept("}")) {
            if (!fields.isEmpty()) {
                expect(",");
            }
            expect("\"");
            String name = readString();
            expect(":");
            fields.put(name, readValue());
        }
        return fields;
    }

    private String readString() {
        var string = new StringBuilder();
        for (char c = text.charAt(position++); c != '"'; c = text.charAt(position++)) {
            string.append(c == '\\' ? readEscape() : c);
        }
        return string.toString();
    }

    private char readEscape() {
        char c = text.charAt(position++);
        if (c == 'u') {
            position += 4;
            return (char) Integer.parseInt(text, position - 4, position, 16);
        }
        int control = "bfnrt".indexOf(c);
        return control < 0 ? c : "\b\f\n\r\t".charAt(control);
    }

    /** Skips white space, and then the token if it is next. */
    private boolean accept(String token) {
        while (position < text.length() && text.charAt(position) <= ' ') {
            position++;
        }
        boolean isNext = text.startsWith(token, position);
        position += isNext ? token.length() : 0;
        return isNext;
    }

    private void expect(String token) {
        if (!accept(token)) {
            throw new IllegalArgumentException("expected " + token + " at position " + position + " of the input");
        }
    }
}
