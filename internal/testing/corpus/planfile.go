package main

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"

	"github.com/vmihailenco/msgpack/v5"
	"google.golang.org/protobuf/encoding/protowire"
)

// Field numbers in the planfile.proto of both CLIs. The format is internal, but "show -json" would start the providers
// again, which costs nearly as much as the plan. An update that cannot be found by these numbers is an error.
const (
	planResourceChanges = 3
	resourceChange      = 9
	resourceAddress     = 13
	changeValues        = 2
	valueMsgpack        = 1
)

// readPlannedValues returns the encoded values of a saved plan by address. An update and a replacement have two.
func readPlannedValues(path string) (map[string][][]byte, error) {
	archive, err := zip.OpenReader(path)
	if err != nil {
		return nil, err
	}
	message, err := fs.ReadFile(archive, "tfplan")
	if err := errors.Join(err, archive.Close()); err != nil {
		return nil, err
	}
	values := map[string][][]byte{}
	for _, resource := range fields(message, planResourceChanges) {
		for _, address := range fields(resource, resourceAddress) {
			values[string(address)] = fields(resource, resourceChange, changeValues, valueMsgpack)
		}
	}
	return values, nil
}

// readAttributes adds to each update the names of the attributes that it changes, from a saved plan.
func (p plan) readAttributes(path string) error {
	values, err := readPlannedValues(path)
	if err != nil {
		return err
	}
	for address, c := range p {
		if c.Action != "update" {
			continue
		}
		if c.Attributes, err = changedAttributes(values[address]); err != nil {
			return fmt.Errorf("reading the update of %s in %s: %w", address, path, err)
		}
		p[address] = c
	}
	return nil
}

// encodedObject has the attributes of an object, or the elements of a map, as a plan encodes them.
type encodedObject = map[string]msgpack.RawMessage

func beforeAndAfter(values [][]byte) (before, after encodedObject, err error) {
	if len(values) != 2 {
		return nil, nil, errors.New("unknown plan file format")
	}
	err = errors.Join(msgpack.Unmarshal(values[0], &before), msgpack.Unmarshal(values[1], &after))
	return before, after, err
}

// changedAttributes compares the encoded values before and after an update.
func changedAttributes(values [][]byte) ([]string, error) {
	before, after, err := beforeAndAfter(values)
	if err != nil {
		return nil, err
	}
	maps.DeleteFunc(after, func(name string, value msgpack.RawMessage) bool { return bytes.Equal(before[name], value) })
	return slices.Sorted(maps.Keys(after)), nil
}

// fields returns all length-delimited values at a path of field numbers in a protocol buffer.
func fields(message []byte, path ...protowire.Number) [][]byte {
	if len(path) == 0 {
		return [][]byte{message}
	}
	var found [][]byte
	for {
		number, kind, size := protowire.ConsumeField(message)
		if size < 0 {
			return found
		}
		if number == path[0] && kind == protowire.BytesType { //nolint:gosec // G602: an empty path has returned above.
			value, _ := protowire.ConsumeBytes(message[protowire.SizeTag(number):])
			found = append(found, fields(value, path[1:]...)...) //nolint:gosec // G602: as above.
		}
		message = message[size:]
	}
}
