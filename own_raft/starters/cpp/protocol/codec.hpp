// Conversion between C++ types and JSON.
#pragma once

#include <algorithm>
#include <concepts>

#include "../message.hpp"
#include "json.hpp"

namespace protocol {

template <typename T>
struct Codec {
    static_assert(sizeof(T) == 0, "This type cannot be sent or saved. message.hpp lists the types that can.");
};

template <typename T>
Json encode(const T& value) {
    return Codec<T>::write(value);
}

template <typename T>
T decode(const Json& json) {
    return Codec<T>::read(json);
}

template <std::integral T>
struct Codec<T> {
    static Json write(T number) { return {static_cast<std::int64_t>(number)}; }
    static T read(const Json& json) { return static_cast<T>(json.as<std::int64_t>()); }
};

template <>
struct Codec<bool> {
    static Json write(bool flag) { return {flag}; }
    static bool read(const Json& json) { return json.as<bool>(); }
};

template <>
struct Codec<std::string> {
    static Json write(const std::string& text) { return {text}; }
    static std::string read(const Json& json) { return json.as<std::string>(); }
};

template <typename T>
struct Codec<std::optional<T>> {
    static Json write(const std::optional<T>& value) { return value ? encode(*value) : Json{}; }
    static std::optional<T> read(const Json& json) { return json ? std::optional(decode<T>(json)) : std::nullopt; }
};

template <typename T>
concept Collection = requires(T items) { items.insert(items.end(), *items.begin()); };

template <Collection T>
struct Codec<T> {
    static Json write(const T& items) {
        Json json{Json::Array{}};
        for (const auto& item : items) json.push(encode(item));
        return json;
    }

    static T read(const Json& json) {
        T items;
        for (const Json& item : json.as<Json::Array>()) items.insert(items.end(), decode<typename T::value_type>(item));
        return items;
    }
};

template <>
struct Codec<Term> {
    static Json write(Term term) { return encode(term.number()); }
    static Term read(const Json& json) { return Term(json.as<std::int64_t>()); }
};

template <>
struct Codec<Duration> {
    static Json write(Duration duration) { return encode(duration.count()); }
    static Duration read(const Json& json) { return Duration(json.as<std::int64_t>()); }
};

template <>
struct Codec<Timeout> {
    static Json write(Timeout timeout) { return {Json::Array{encode(timeout.min), encode(timeout.max)}}; }

    static Timeout read(const Json& json) {
        const auto& range = json.as<Json::Array>();
        return {decode<Duration>(range.at(0)), decode<Duration>(range.at(1))};
    }
};

template <>
struct Codec<ServerId> {
    static Json write(ServerId id) { return {'S' + std::to_string(static_cast<int>(id))}; }
    static ServerId read(const Json& json) { return ServerId{std::stoi(json.as<std::string>().substr(1))}; }
};

template <typename Enum, const auto& names>
struct NamedCodec {
    static Json write(Enum value) {
        auto number = static_cast<std::size_t>(value);
        if (number >= names.size()) throw std::logic_error("a timer or role has no name in types.hpp");
        return {std::string(names[number])};
    }

    static Enum read(const Json& json) {
        auto found = std::find(names.begin(), names.end(), json.as<std::string>());
        if (found == names.end()) throw std::runtime_error("unknown timer or role " + json.format());
        return static_cast<Enum>(found - names.begin());
    }
};

template <>
struct Codec<Role> : NamedCodec<Role, role_names> {};

template <>
struct Codec<Timer> : NamedCodec<Timer, timer_names> {};

template <>
struct Codec<Entry> {
    static Json write(const Entry& entry) {
        const auto& [term, payload] = entry;
        Json json;
        json.field("term") = encode(term);
        dispatch(payload,
                 [&](const Command& command) { json.field("command") = encode(command.text); },
                 [&](const Configuration& configuration) { json.field("servers") = encode(configuration.servers); },
                 [](NoOp) {});
        return json;
    }

    static Entry read(const Json& json) {
        Term term = decode<Term>(json["term"]);
        if (const Json& command = json["command"]) return {term, Command{decode<std::string>(command)}};
        if (const Json& servers = json["servers"]) return {term, Configuration{decode<std::vector<ServerId>>(servers)}};
        return {term, NoOp{}};
    }
};

// Removes and returns the first of the names in a RECORD.
inline std::string take_name(std::string_view& names) {
    names.remove_prefix(names.find_first_not_of(", "));
    std::string name(names.substr(0, names.find_first_of(", ")));
    names.remove_prefix(name.size());
    return name;
}

template <typename T>
concept Record = requires { T::field_names; };

template <Record T>
struct Codec<T> {
    static Json write(const T& record) {
        Json json;
        for_each_field(record, [&](const std::string& name, const auto& field) { json.field(name) = encode(field); });
        return json;
    }

    static T read(const Json& json) {
        T record;
        for_each_field(record, [&]<typename F>(const std::string& name, F& field) { field = decode<F>(json[name]); });
        return record;
    }

    static void for_each_field(auto& record, auto visit) {
        std::string_view names = T::field_names;
        std::apply([&](auto&... fields) { (visit(take_name(names), fields), ...); }, record.fields());
    }
};

template <>
struct Codec<Message> {
    static Json write(const Message& message) {
        return dispatch(message, [](const auto& record) {
            Json json = encode(record);
            json.field("type") = {std::string(record.record_name)};
            return json;
        });
    }

    // Tries the alternatives of Message, from the one with this number on.
    template <std::size_t number = 0>
    static Message read(const Json& json) {
        if constexpr (number < std::variant_size_v<Message>) {
            using T = std::variant_alternative_t<number, Message>;
            if (json["type"].as<std::string>() == T::record_name) return decode<T>(json);
            return read<number + 1>(json);
        } else {
            throw std::runtime_error("unknown message type " + json["type"].format());
        }
    }
};

}  // namespace protocol
