// Conversion between Go's types and JSON.

package main

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strings"
)

type wireObject map[string]any

func (o wireObject) appendTo(name string, value any) {
	values, _ := o[name].([]any)
	o[name] = append(values, value)
}

// MarshalJSON encodes Nobody as null.
func (id ServerID) MarshalJSON() ([]byte, error) {
	if id == Nobody {
		return []byte("null"), nil
	}
	return json.Marshal(string(id))
}

// MarshalJSON leaves out the fields that an entry does not use.
func (e Entry) MarshalJSON() ([]byte, error) {
	return json.Marshal(encodeEntry(e))
}

func encodeEntry(entry Entry) wireObject {
	// This stops compiling if Entry gets another field, which would be lost in a message.
	var _ struct {
		Term    Term
		Command string
		Servers []ServerID
	} = entry

	object := wireObject{"term": entry.Term}
	if entry.Command != "" {
		object["command"] = entry.Command
	}
	if len(entry.Servers) > 0 {
		object["servers"] = entry.Servers
	}
	return object
}

// encodeStruct names the fields as Figure 2 does, with a small first letter. Decoding ignores case.
func encodeStruct(record any) wireObject {
	object, fields := wireObject{}, reflect.ValueOf(record)
	for _, field := range reflect.VisibleFields(fields.Type()) {
		if field.Anonymous && field.Type.Kind() == reflect.Struct {
			continue // Its fields follow.
		}
		value := fields.FieldByIndex(field.Index).Interface()
		if entries, ok := value.([]Entry); ok && entries == nil {
			value = []Entry{}
		}
		object[strings.ToLower(field.Name[:1])+field.Name[1:]] = value
	}
	return object
}

func encodeMessage(message Message) wireObject {
	object := encodeStruct(message)
	object["type"] = reflect.TypeOf(message).Name()
	return object
}

func decodeMessage(text []byte) (Message, error) {
	var header struct{ Type string }
	if err := json.Unmarshal(text, &header); err != nil {
		return nil, err
	}
	messageType := findMessageType(header.Type)
	if messageType == nil {
		return nil, fmt.Errorf("unknown message type %q", header.Type)
	}
	message := reflect.New(messageType)
	err := json.Unmarshal(text, message.Interface())
	return message.Elem().Interface().(Message), err
}

func findMessageType(name string) reflect.Type {
	for _, message := range messageTypes {
		if t := reflect.TypeOf(message); t.Name() == name {
			return t
		}
	}
	return nil
}

// mustBeListed panics in the sender if the receiver could not decode a message.
func mustBeListed(message Message) {
	if t := reflect.TypeOf(message); t.Kind() == reflect.Pointer {
		panic(fmt.Sprintf("send the %s itself, not a pointer to it", t.Elem().Name()))
	} else if findMessageType(t.Name()) == nil {
		panic(fmt.Sprintf("add %s{} to messageTypes, in message.go", t.Name()))
	}
}

// checkWireTypes returns an error if a field of a message or of the disk would be lost.
func checkWireTypes() error {
	queue := []reflect.Type{reflect.TypeOf(Disk{})}
	for _, message := range messageTypes {
		queue = append(queue, reflect.TypeOf(message))
	}
	for seen := map[reflect.Type]bool{}; len(queue) > 0; queue = queue[1:] {
		t := queue[0]
		if seen[t] {
			continue
		}
		seen[t] = true
		switch t.Kind() {
		case reflect.Array, reflect.Map, reflect.Pointer, reflect.Slice:
			queue = append(queue, t.Elem())
		case reflect.Struct:
			for _, field := range reflect.VisibleFields(t) {
				if advice := adviceOnField(field); advice != "" {
					return fmt.Errorf("%s.%s cannot be sent or saved: %s", t.Name(), field.Name, advice)
				}
				queue = append(queue, field.Type)
			}
		}
	}
	return nil
}

func adviceOnField(field reflect.StructField) string {
	switch {
	case field.Anonymous && field.Type.Kind() == reflect.Pointer:
		return "give the field a name"
	case !field.IsExported():
		return "begin its name with a capital letter"
	case field.Type.Kind() == reflect.Interface:
		return "give it a type that is not an interface"
	case field.Tag.Get("json") != "":
		return "remove its json tag"
	}
	return ""
}
