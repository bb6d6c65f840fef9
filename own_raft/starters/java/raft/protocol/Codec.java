package raft.protocol;

import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import raft.Entry;
import raft.Message;
import raft.ServerId;

/** Conversion between Java's types and the values of {@link Json}. */
final class Codec {
    private record Shape(RecordComponent[] components, Constructor<?> constructor) {}

    private static final Map<Class<?>, Shape> SHAPES = new HashMap<>();
    private static final Class<?>[] MESSAGES = Message.class.getPermittedSubclasses();

    private Codec() {}

    static Object encode(Object value) {
        if (value == null || value instanceof String || value instanceof Boolean || value instanceof Long) {
            return value;
        } else if (value instanceof Integer number) {
            return number.longValue();
        } else if (value instanceof Duration duration) {
            return duration.toNanos() / 1000;
        } else if (value instanceof Enum<?> constant) {
            return value instanceof ServerId ? constant.name() : constant.name().toLowerCase(Locale.ROOT);
        } else if (value instanceof Record record) {
            return encode(fieldsOf(record));
        } else if (value instanceof Collection<?> values) {
            return values.stream().map(Codec::encode).toList();
        } else if (value instanceof Map<?, ?> fields) {
            var object = new LinkedHashMap<Object, Object>();
            fields.forEach((name, field) -> object.put(encode(name), encode(field)));
            return object;
        }
        throw unsupported(value.getClass());
    }

    /** Returns a record's components by name, and a message's type. */
    static Map<String, Object> fieldsOf(Record record) {
        var fields = new LinkedHashMap<String, Object>();
        if (record instanceof Message) {
            fields.put("type", record.getClass().getSimpleName());
        }
        try {
            for (var component : shapeOf(record.getClass()).components) {
                fields.put(component.getName(), component.getAccessor().invoke(record));
            }
        } catch (ReflectiveOperationException failure) {
            throw new IllegalArgumentException("cannot read " + record.getClass().getName(), failure);
        }
        return fields;
    }

    /** Returns a value of the given type. A missing one is 0, false, an empty collection or null. */
    static Object decode(Object json, Type type) {
        if (type instanceof ParameterizedType generic) {
            return decodeCollection(json == null ? List.of() : json, generic);
        } else if (json == null && (type == int.class || type == long.class)) {
            return 0;
        } else if (type == boolean.class) {
            return Boolean.TRUE.equals(json);
        } else if (json == null || type == json.getClass() || type == long.class) {
            return json;
        } else if (type == int.class || type == Integer.class) {
            return Math.toIntExact((Long) json);
        } else if (type == Duration.class) {
            return Duration.ofNanos((Long) json * 1000);
        } else if (type instanceof Class<?> plain && plain.isEnum()) {
            return decodeConstant(json, plain);
        } else if (type instanceof Class<?> plain && json instanceof Map<?, ?> fields) {
            return decodeRecord(fields, recordClassOf(fields, plain));
        }
        throw unsupported(type);
    }

    private static Object decodeCollection(Object json, ParameterizedType type) {
        if (type.getRawType() != List.class && type.getRawType() != Set.class) {
            throw unsupported(type);
        }
        Collection<Object> values = type.getRawType() == List.class ? new ArrayList<>() : new LinkedHashSet<>();
        for (Object value : (List<?>) json) {
            values.add(decode(value, type.getActualTypeArguments()[0]));
        }
        return values;
    }

    private static Object decodeConstant(Object name, Class<?> type) {
        for (Object constant : type.getEnumConstants()) {
            if (encode(constant).equals(name)) {
                return constant;
            }
        }
        throw new IllegalArgumentException(type.getSimpleName() + " has no constant " + name);
    }

    private static Class<?> recordClassOf(Map<?, ?> fields, Class<?> type) {
        if (type == Entry.class && fields.containsKey("command")) {
            return Entry.Command.class;
        } else if (type == Entry.class) {
            return fields.containsKey("servers") ? Entry.Configuration.class : Entry.NoOp.class;
        } else if (type == Message.class) {
            for (Class<?> message : MESSAGES) {
                if (message.getSimpleName().equals(fields.get("type"))) {
                    return message;
                }
            }
            throw new IllegalArgumentException("unknown message type " + fields.get("type"));
        }
        return type;
    }

    private static Object decodeRecord(Map<?, ?> fields, Class<?> type) {
        try {
            var shape = shapeOf(type);
            var arguments = new ArrayList<>();
            for (var component : shape.components) {
                arguments.add(decode(fields.get(component.getName()), component.getGenericType()));
            }
            return shape.constructor.newInstance(arguments.toArray());
        } catch (ReflectiveOperationException failure) {
            throw new IllegalArgumentException("cannot create " + type.getName(), failure);
        }
    }

    /** Returns a record's components and constructor, which are cached because reflection is slow. */
    private static Shape shapeOf(Class<?> type) throws NoSuchMethodException {
        if (!SHAPES.containsKey(type)) {
            if (!type.isRecord()) {
                throw unsupported(type);
            }
            var components = type.getRecordComponents();
            var parameters = new Class<?>[components.length];
            for (int i = 0; i < components.length; i++) {
                components[i].getAccessor().setAccessible(true);
                parameters[i] = components[i].getType();
            }
            var constructor = type.getDeclaredConstructor(parameters);
            constructor.setAccessible(true);
            SHAPES.put(type, new Shape(components, constructor));
        }
        return SHAPES.get(type);
    }

    private static IllegalArgumentException unsupported(Type type) {
        return new IllegalArgumentException(
                type.getTypeName() + " cannot be sent or saved. Message.java lists the types that can");
    }
}
