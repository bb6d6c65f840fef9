// The macro that lets a struct be sent or saved, because C++ cannot list a struct's fields by itself.
#pragma once

#include <tuple>

// Takes the name of the enclosing struct, and all its fields. The structured binding does not compile if one is
// missing, which would otherwise be lost in every message.
#define RECORD(Type, ...)                                    \
    static constexpr const char* record_name = #Type;        \
    static constexpr const char* field_names = #__VA_ARGS__; \
    auto fields() { return std::tie(__VA_ARGS__); }          \
    auto fields() const { return std::tie(__VA_ARGS__); }    \
    bool operator==(const Type&) const = default;            \
    void list_every_field_in_RECORD() { [[maybe_unused]] auto& [__VA_ARGS__] = *this; }
