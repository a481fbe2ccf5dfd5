package mutations

var ofDrill = []mutation{}
